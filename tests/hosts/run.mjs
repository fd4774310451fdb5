// Builds a small book with each host of docs/hosts.md that can be installed here, with the sims from the zips for
// authors, and reads it in a browser: the finished book, and what its author sees while writing. Each host has a
// folder in build/hosts/, with screenshots beside it.
//
//   tools/test hosts
//   node tests/hosts/run.mjs VitePress Hugo      only these, with the output of tools/build

import assert from 'node:assert/strict';
import { chromium } from '@playwright/test';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { eventually, freePort } from '../engines/wait.mjs';
import { made, run, version } from '../packages/folders.mjs';
import { HOSTS } from './hosts.mjs';
import { checkIndexes } from './indexes.mjs';
import { readBook } from './reader.mjs';
import { TABLE } from './table.mjs';

const home = resolve('build/hosts');

/** The folder that contains sims/, unpacked from a zip for authors. */
function unpacked(name) {
  const folder = join(home, name);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  run('unzip', ['-q', made('authors', `${name}.zip`), '-d', folder]);
  return join(folder, `distributed-data-microsims-${version}`);
}

// Commands run in the folder of their book. Programs that npm has installed there come first, and nobody answers
// questions.

const environment = (folder, more) => ({
  ...process.env,
  PATH: `${join(folder, 'node_modules/.bin')}:${join(home, 'node/node_modules/.bin')}:${process.env.PATH}`,
  CI: '1',
  ASTRO_TELEMETRY_DISABLED: '1',
  NEXT_TELEMETRY_DISABLED: '1',
  DO_NOT_TRACK: '1',
  NO_UPDATE_CHECK: '1',
  NO_UPDATE_NOTIFIER: '1',
  ...more,
});

function shell(folder, command) {
  try {
    return execFileSync('bash', ['-c', command], { cwd: folder, env: environment(folder), encoding: 'utf8', stdio: 'pipe' });
  } catch ({ stdout, stderr }) {
    throw new Error(`${command}\n${`${stdout}${stderr}`.slice(-3000)}`);
  }
}

const running = new Set();
function end(program) {
  running.delete(program);
  try {
    process.kill(-program.pid, 'SIGKILL'); // with all its child processes
  } catch {
    // It has already ended.
  }
}
process.on('exit', () => running.forEach(end));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));

/** Starts a command that serves at $PORT, calls `use` with its address, and ends it. */
async function serve(folder, command, use) {
  const port = await freePort();
  const program = spawn('bash', ['-c', command], {
    cwd: folder,
    env: environment(folder, { PORT: port }),
    detached: true,
    stdio: 'ignore',
  });
  running.add(program);
  try {
    const site = `http://127.0.0.1:${port}`;
    await eventually(`an answer of ${command}`, () => fetch(site).then(({ ok }) => ok, () => false), 120);
    return await use(site);
  } finally {
    end(program);
  }
}

const filesOf = (folder) => `python3 -m http.server --bind 127.0.0.1 --directory '${folder}' $PORT`;

function install(folder, packages, { type } = { type: 'module' }) {
  mkdirSync(folder, { recursive: true });
  const about = join(folder, 'package.json');
  if (!existsSync(about)) writeFileSync(about, JSON.stringify({ private: true, type }));
  shell(folder, `npm install --no-audit --no-fund --loglevel=error ${packages.join(' ')}`);
}

const prefixOf = (packages) => join(home, 'conda', packages[0]);

/** Returns the version of the first package. */
function installFromConda(packages) {
  const prefix = prefixOf(packages);
  const verb = existsSync(join(prefix, 'conda-meta')) ? 'update' : 'create';
  run('micromamba', [verb, '--quiet', '--yes', '--prefix', prefix, '--override-channels', '--channel', 'conda-forge', ...packages]);
  return new RegExp(`^${packages[0]}-(\\d[^-]*)`, 'm').exec(readdirSync(join(prefix, 'conda-meta')).join('\n'))[1];
}

/** Writes the book from scratch, and returns the version of the host that will build it. */
function write(name, folder, { npm, app, ours, debian, conda, widget, files }, webSpace) {
  const packed = ours ? [`'${made('npm', `distributed-data-microsims-${version}.tgz`)}'`] : [];
  if (npm) install(folder, [...npm.map((each) => `${each}@latest`), ...packed], app);
  mkdirSync(folder, { recursive: true });
  for (const old of readdirSync(folder)) {
    if (!/^(node_modules|package.*\.json)$/.test(old)) rmSync(join(folder, old), { recursive: true });
  }
  const line = TABLE.get(name);
  for (const [path, content] of Object.entries(files(line, webSpace))) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  const release = name === 'MkDocs 1' ? forMkDocs : forOthers;
  if (line.folder) cpSync(join(release, 'sims'), join(folder, line.folder), { recursive: true });
  if (widget) cpSync(join(release, 'sims/shared/anywidget.js'), join(folder, 'anywidget.js'));
  if (conda) return installFromConda(conda);
  if (npm) return JSON.parse(readFileSync(join(folder, 'node_modules', npm[0], 'package.json'), 'utf8')).version;
  // biome-ignore lint/suspicious/noTemplateCurlyInString: dpkg-query fills it in
  return debian ? run('dpkg-query', ['-W', '-f', '${Version}', debian]) : 'works';
}

const named = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(HOSTS);
for (const name of named) if (!HOSTS[name]) throw new Error(`There is no book for “${name}”. There are books for ${Object.keys(HOSTS).join('; ')}.`);
const leftOut = spawnSync('micromamba', ['--version']).error ? named.filter((name) => HOSTS[name].conda) : [];
const wanted = named.filter((name) => !leftOut.includes(name));
// tests/web/policy.spec.ts tests the pages from a disk and in a sandbox.
const untried = [...TABLE.keys()].filter((name) => !HOSTS[name] && !/\(not tried\)$|^a disk/.test(name));
if (untried.length) throw new Error(`docs/hosts.md has hosts without a test, and does not say so: ${untried.join('; ')}`);
const [forOthers, forMkDocs] = ['-with-answers', '-mkdocs'].map((kind) => unpacked(`distributed-data-microsims-${version}${kind}`));
run('node', ['web/package/npm/command.mjs', 'copy', forMkDocs, '--answers']); // for checkIndexes()
// Some hosts need a newer Node than Debian 12 has.
if (parseInt(process.versions.node, 10) < 24) install(join(home, 'node'), ['node@24']);
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell',
  // Themes that load fonts and scripts from other machines do not get them.
  args: ['--no-sandbox', '--disable-background-networking', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
});

/** Resolves to the version of the host. */
async function tryOut(name, webSpace) {
  const host = HOSTS[name];
  const folder = join(home, name.toLowerCase().replace(/\W+/g, '-'));
  const installed = write(name, folder, host, webSpace);
  const own = (command) => (host.conda ? `micromamba run --prefix '${prefixOf(host.conda)}' ${command}` : command);
  const read = (command, picture, page = '') => serve(folder, command, (site) => readBook(browser, `${site}/${page}`, folder + picture, host));
  if (host.build) shell(folder, own(host.build));
  if (host.indexes) {
    const checked = checkIndexes(join(folder, host.site)).join();
    for (const index of host.indexes) assert.ok(checked.includes(index), `the book has no ${index}`);
  }
  if (host.site) await read(filesOf(host.site), '.png', host.page);
  if (host.publish) await read(own(host.publish), '-published.png', host.page);
  if (host.serve) await read(own(host.serve), '-written.png', host.writtenPage);
  return installed;
}

const failed = await serve(home, filesOf(forOthers), async (webSpace) => {
  let failures = 0;
  for (const name of wanted) {
    try {
      console.log(`${name}: ${await tryOut(name, webSpace)}`);
    } catch (error) {
      ++failures;
      console.error(`${name}: FAILED\n${error.message}`);
    }
  }
  return failures;
});
await browser.close();
console.log(`${wanted.length - failed} passed, ${failed} failed`);
if (leftOut.length) console.log(`Left out, because micromamba is not installed: ${leftOut.join('; ')}`);
process.exit(failed ? 1 : 0);
