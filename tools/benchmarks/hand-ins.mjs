// Measures how the time to check hand-ins grows with their number, from pressing Check until the list is drawn.
//
//   tools/build && node tools/benchmarks/hand-ins.mjs [ROUNDS]
//
// CHROMIUM names the browser, and PORT the port to serve dist/ on.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { gunzipSync } from 'node:zlib';
import { chromium } from '@playwright/test';
import { base32nopad } from '@scure/base';
import { importBundled } from '../../web/generator/common/bundle.mjs';
import { text } from '../../web/generator/common/files.mjs';

const SIZES = [30, 300];
const rounds = Number(process.argv[2] ?? 5);
const port = process.env.PORT ?? '8322';

const { writeCode, START, VERSION, END } = await importBundled('web/page/results/code.ts');

// This hand-in has three solved puzzles and two answers.
const [readable, code] = text('tests/site/hand-in-code-01.txt').split(START + VERSION);
const contents = gunzipSync(base32nopad.decode(code.replace(/\s/g, '').replace(END, ''))).toString();

/** The checker judges equal replays only once, so each student's get a parameter of their own. @param {number} student */
function handInOf(student) {
  /** @param {string} original */
  const asOwn = (original) =>
    original.replaceAll('Ada Lovelace', `Student ${student}`).replaceAll('&task=', `&student=${student}&task=`);
  return asOwn(readable) + writeCode(JSON.parse(asOwn(contents)));
}

/** @param {number} size */
const classOf = (size) => Array.from({ length: size }, (_, i) => handInOf(i)).join('\n');

/** @type {(browser: import('@playwright/test').Browser, size: number) => Promise<number>} in milliseconds */
async function timeToCheck(browser, size) {
  const page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${port}/sims/shared/results.html#check`);
  const ms = await page.evaluate(async (pasted) => {
    const [box, button, list] = ['#hand-ins', '#check button', '#checked'].map(
      (each) => document.querySelectorAll(each)[0],
    );
    const drawn = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    Object.assign(box, { value: pasted });
    await drawn();
    const start = performance.now();
    button.dispatchEvent(new Event('click'));
    await new Promise((resolve) => new MutationObserver(resolve).observe(list, { attributeFilter: ['aria-busy'] }));
    await drawn();
    return performance.now() - start;
  }, classOf(size));
  const solved = await page.locator('#checked .solved').count();
  if (solved !== 3 * size) throw new Error(`${solved} of ${3 * size} puzzles were solved`);
  await page.close();
  return ms;
}

const server = spawn(process.execPath, ['tools/serve.mjs', '--port', port], { stdio: ['ignore', 'pipe', 'inherit'] });
await once(server.stdout, 'data');
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
try {
  /** @type {number[][]} */
  const times = SIZES.map(() => []);
  for (let round = 0; round < rounds; round++)
    for (const [i, size] of SIZES.entries()) times[i].push(await timeToCheck(browser, size));
  const medians = times.map((each) => each.sort((a, b) => a - b)[Math.floor(rounds / 2)]);
  for (const [i, size] of SIZES.entries()) console.log(`${size} hand-ins: ${medians[i].toFixed(0)} ms`);
  console.log(`Ratio: ${(medians[1] / medians[0]).toFixed(1)} (the goal is at most 12)`);
} finally {
  await browser.close();
  server.kill();
}
