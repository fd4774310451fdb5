// The npm package in an app: installed from the file of a release and from a git repository.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { build } from 'esbuild';
import { pageOf, simIn, SITE } from './browser.mjs';
import { emptyFolder, made, run, version } from './folders.mjs';

const NAME = 'distributed-data-microsims';
const QUIET = ['--no-audit', '--no-fund', '--loglevel=error', '--prefer-offline'];

function emptyApp() {
  const app = emptyFolder();
  mkdirSync(join(app, 'public'));
  writeFileSync(join(app, 'package.json'), '{ "private": true, "type": "module" }');
  return app;
}

/** Copies the sims, opens a page of the app whose script imports the package, and waits until it shows a sim. */
async function showsSim(app) {
  run('npx', ['--no-install', NAME, 'copy', 'public'], { cwd: app });
  writeFileSync(join(app, 'main.js'), `import '${NAME}';`);
  await build({ entryPoints: [join(app, 'main.js')], bundle: true, outfile: join(app, 'public/main.js'), logLevel: 'error' });
  const page = await pageOf(join(app, 'public'), '<micro-sim name="quorum-calculator" w="2"></micro-sim><script src="main.js"></script>');
  await page.goto(`${SITE}/test.html`);
  const sim = await simIn(page, 'quorum-calculator');
  assert.equal(await sim.evaluate(() => microsim.state().w), 2);
}

const app = emptyApp();
run('npm', ['install', ...QUIET, made('npm', `${NAME}-${version}.tgz`), '@types/react@19.2.7', 'vue@3.5.25', 'typescript@5.9.3'], { cwd: app });
const command = (...words) => spawnSync(`node_modules/.bin/${NAME}`, words, { cwd: app, encoding: 'utf8' });

test('the package of a release puts a sim on a page', () => showsSim(app));

test('the package of a release has no script that npm would ask to approve', () => {
  assert.equal(JSON.parse(readFileSync(join(app, 'node_modules', NAME, 'package.json'))).scripts, undefined);
});

test('in Node the import does nothing', () => {
  for (const path of ['', '/embed.js', '/react', '/vue']) run('node', ['--input-type=module', '-e', `import '${NAME}${path}'`], { cwd: app });
});

test('React, Vue and TypeScript know the element', () => {
  writeFileSync(
    join(app, 'app.tsx'),
    `import '${NAME}/react';
import '${NAME}/vue';
import type { MicroSimElement } from '${NAME}';
import type { GlobalComponents } from 'vue';

export const sim = <micro-sim name="quorum-calculator" w={2} className="wide" ref={(element) => element?.ask({ op: 'reset' })} />;
// @ts-expect-error: it lacks its name
export const nameless = <micro-sim w={2} />;
export const props: InstanceType<GlobalComponents['micro-sim']>['$props'] = { name: 'quorum-calculator', w: 2, class: 'wide' };
export const state = (element: MicroSimElement) => element.state?.w ?? microsim.state().nodes;
export function listen(element: MicroSimElement) {
  element.addEventListener('change', (event) => event.detail.state.w);
  element.addEventListener('reply', ({ detail }) => detail.ok || detail.error);
  element.addEventListener('click', (event) => event.clientX);
  element.addEventListener('resize', (event: UIEvent) => event.type);
  element.addEventListener('ready', { handleEvent() {} });
  // @ts-expect-error: a resize has no state
  element.addEventListener('resize', (event) => event.detail.state);
}
export const mock: Pick<typeof microsim, 'state'> = { state: (): object => ({}) };
`,
  );
  const options = '--noEmit --strict --target es2022 --jsx react-jsx --types react app.tsx';
  for (const [home, modules] of [['.', '--module nodenext'], [app, '--module esnext --moduleResolution node --skipLibCheck']]) {
    const { status, stdout } = spawnSync(resolve(home, 'node_modules/.bin/tsc'), `${modules} ${options}`.split(' '), { cwd: app, encoding: 'utf8' });
    assert.equal(status, 0, stdout);
  }
});

test('a resolver that ignores "exports" finds the same entries', () => {
  const find = createRequire(join(app, 'main.js')).resolve;
  // Node itself ignores "exports" in a relative path.
  for (const path of ['', '/embed.js', '/react', '/vue']) assert.equal(find(`./node_modules/${NAME}${path}`), find(NAME + path));
});

test('the copy of a read-only package can be written', () => {
  const [source, copy] = [join(app, 'node_modules', NAME), emptyFolder()];
  try {
    run('chmod', ['-R', 'a-w', source]);
    assert.equal(command('copy', copy).status, 0);
    assert.equal(run('find', [copy, '!', '-perm', '-u+w', '-print', '-quit']), ''); // root could write them anyway
  } finally {
    run('chmod', ['-R', 'u+w', source, copy]);
  }
});

test('the command takes options, and explains what it refuses', () => {
  const book = emptyFolder();
  mkdirSync(join(book, 'docs'));
  writeFileSync(join(book, 'mkdocs.yml'), '');
  assert.equal(command('copy', join(book, 'docs'), '--sims=paxos', '--answers').status, 0);
  assert.deepEqual(['paxos/index.md', 'paxos/answers.html', 'cap-theorem'].map((path) => existsSync(join(book, 'docs/sims', path))), [true, true, false]);

  const refusals = { 'copy publik': 'no folder "publik"; choose from public', copy: 'takes one folder', paste: 'no command "paste"' };
  for (const [words, why] of Object.entries(refusals)) {
    const { status, stderr } = command(...words.split(' '));
    assert.equal(status, 1);
    assert.ok(stderr.includes(why), stderr);
  }
  assert.match(command('--help').stdout, /copy FOLDER/);
  assert.equal(command('--version').stdout.trim(), version);
});

test('where a server does not deliver HTML, a frame shows a sim by its srcdoc', async () => {
  const page = await pageOf(join(app, 'node_modules', NAME), '<iframe id="sim" width="900" height="700"></iframe>');
  await page.goto(`${SITE}/test.html`);
  await page.evaluate(async () => {
    const answer = await fetch('dist/sims/quorum-calculator/offline.html');
    document.querySelector('iframe').srcdoc = await answer.text();
  });
  await page.waitForFunction(() => frames[0].microsim?.frames > 0);
});

test('npm builds the package of a git repository, or the package says what is missing', async () => {
  const sources = emptyFolder();
  const files = run('git', ['ls-files', '--cached', '--others', '--exclude-standard', '--', ':!.deps', ':!node_modules', ':!tests']);
  run('xargs', ['cp', '--parents', '-t', sources], { input: files });
  // Compiling takes minutes, and tools/build has already done it: here a substitute copies its output. Of all
  // packages that the build needs, this looks for only one.
  writeFileSync(join(sources, 'tools/build'), `#!/bin/sh\necho Building the module\nls node_modules/marked && mkdir dist && cp -r '${resolve('dist/sims')}' dist\n`);
  const change = (file, how) => {
    const content = JSON.parse(readFileSync(join(sources, file)));
    how(content);
    writeFileSync(join(sources, file), JSON.stringify(content));
  };
  const onlyMarked = (item) => (item.devDependencies = { marked: item.devDependencies.marked });
  change('package.json', onlyMarked);
  change('package-lock.json', ({ packages }) => {
    onlyMarked(packages['']);
    for (const path in packages) if (packages[path].dev && path !== 'node_modules/marked') delete packages[path];
  });
  const git = (...words) => run('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...words], { cwd: sources });
  git('init', '--quiet');
  git('add', '.');
  git('commit', '--quiet', '--message', 'A release');
  const repository = join(emptyFolder(), 'microsims.git');
  git('clone', '--quiet', '--bare', '.', repository);
  // The setting and the command of the manual, in a terminal that `script` provides.
  const fromGit = emptyApp();
  const manual = readFileSync('docs/commands.md', 'utf8');
  writeFileSync(join(fromGit, '.npmrc'), `${/allow-git=\w+/.exec(manual)[0]}\n`);
  const [install] = /npm install [^`\n]*?(?=git\+https)/.exec(manual);
  const shown = run('script', ['-qec', `${install} ${QUIET.join(' ')} git+file://${repository}`, '/dev/null'], { cwd: fromGit });
  assert.match(shown, /compiling the sims from their sources.*Building the module/s);
  assert.ok(existsSync(join(fromGit, 'node_modules', NAME, 'react/package.json')));
  await showsSim(fromGit);

  const bare = emptyFolder();
  for (const program of ['bash', 'dirname', 'node']) symlinkSync(run('which', [program]).trim(), join(bare, program));
  const inSources = (...words) => spawnSync('node', words, { cwd: sources, env: { PATH: bare }, encoding: 'utf8' });
  assert.match(inSources('web/package/prepare.mjs').stderr, /^.* needs these Debian packages: .*cmake.*emscripten.*\n.*\n$/);
  assert.match(inSources('web/package/npm/command.mjs', 'copy', bare).stderr, /npm did not run "prepare"/);
});
