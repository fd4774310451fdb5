// The `copy` command, judged by the files that it leaves. tests/packages/partial-copy.test.mjs plays such a copy.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, statSync, symlinkSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { test } from 'node:test';
import { json, text } from '../../web/generator/common/files.mjs';
import { inlineFontRules } from '../../web/generator/common/typeface.mjs';
import { SIM_IDS } from '../../web/generator/i18n/tables.mjs';
import { hashOf, RECORD } from '../../web/package/npm/copy/record.mjs';
import { SPECIFIED } from '../../web/package/npm/copy/select.mjs';
import { emptyFolder } from '../packages/folders.mjs';
import { newSite } from './new-site.mjs';

test('the five take at most 70 files, with no lesson, translation or offline page', (t) => {
  const site = newSite();
  const report = site.copy('--sims=specified');
  const files = site.files();
  const bytes = files.reduce((sum, path) => sum + statSync(site.at(path)).size, 0);
  t.diagnostic(`${files.length} files, ${bytes} bytes`);
  assert.ok(files.length <= 70);
  assert.ok(report.includes(`${files.length} files`));
  assert.deepEqual(site.folders(), [...SPECIFIED, 'shared'].sort());
  assert.deepEqual(files.filter((path) => /\.(html|md)$/.test(path) && !path.endsWith('/main.html')), ['shared/licences.html']);
  assert.deepEqual(readdirSync(site.at('shared/languages')), ['en']);
  for (const id of SIM_IDS) assert.equal(files.some((path) => path.includes(id)), SPECIFIED.includes(id), id);
});

test('an offline page is under 1 MB plus its typeface, except with the editor', async (t) => {
  const typeface = (await inlineFontRules()).length; // sizes.test.mjs limits this
  const sizes = SIM_IDS.filter((id) => id !== 'write-a-node').map((id) => [id, statSync(`dist/sims/${id}/offline.html`).size]);
  t.diagnostic(sizes.join(' '));
  assert.deepEqual(sizes.filter(([, bytes]) => bytes >= 1e6 + typeface), []);
});

test('it prints an iframe for each sim, with its height and the path for that kind of site', () => {
  for (const [site, prefix] of [
    [newSite(), ''],
    [newSite('docs', 'site_url: https://example.org'), '/'],
    [newSite('docs', 'site_name: A book'), '../'],
    [newSite('docs', 'use_directory_urls: false'), ''],
    [newSite('public'), '/'],
  ]) {
    const frames = site.copy('--sims=quorum-calculator,paxos').matchAll(/<iframe .*src="(.*?)".* height="(\d+)px".* allow="fullscreen"/g);
    assert.deepEqual(
      [...frames].map(([, url, height]) => [url, Number(height)]),
      ['quorum-calculator', 'paxos'].map((id) => [`${prefix}sims/${id}/main.html`, json(`dist/sims/${id}/metadata.json`).canvasHeight + 2]),
    );
  }
});

test("the iframes and the lessons follow the textbook's order, and embed code has the book's URL", () => {
  const site = newSite('docs', 'site_url: "https://example.org/book" # published here\r\n');
  const report = site.copy('--sims=paxos,specified', '--answers', '--languages=de');
  const order = [...SPECIFIED, 'paxos'];
  assert.deepEqual([...report.matchAll(/src="\/book\/sims\/(.*?)\//g)].map(([, id]) => id), order);
  assert.doesNotMatch(report, / style=/);
  for (const name of ['answers.html', 'index.de.html', 'students.html']) {
    order.forEach((id, i) => {
      const page = site.read(`${id}/${name}`);
      const links = ['prev', 'next'].map((rel) => new RegExp(`rel="${rel}" href="(.*?)"`).exec(page)?.[1]);
      assert.deepEqual(links, [order[i - 1], order[i + 1]].map((other) => other && `../${other}/${name}`));
      assert.doesNotMatch(page, /YOUR-SITE/);
    });
  }
  if (text('dist/sims/paxos/index.md').includes('YOUR-SITE')) assert.match(site.read('paxos/index.md'), /src="https:\/\/example.org\/book\/sims\/paxos/);
});

test('a figure leads to the next one only if the copy has it, and never to the chapter', () => {
  const site = newSite();
  site.copy('--sims=quorum-calculator,split-brain-scenario,consistent-hash-ring');
  const next = (id) => /<a class="next" href="(.*?)"/.exec(site.read(`${id}/main.html`))?.[1];
  assert.deepEqual(['quorum-calculator', 'split-brain-scenario', 'consistent-hash-ring'].map(next), ['../split-brain-scenario/main.html', undefined, undefined]);
});

test("it follows a book's settings, and warns about a folder that the book doesn't publish", () => {
  const { stdout } = newSite('text', 'docs_dir: text').attempt('.', '--sims=paxos');
  assert.match(stdout, /Warning: .* "text" instead of "\."/);
  assert.doesNotMatch(stdout, /<iframe/);
  assert.match(newSite('docs/assets', 'site_url: https://example.org').copy('--sims=paxos'), /src="\/assets\/sims\//);
  const zensical = newSite();
  zensical.write('../../zensical.toml', '[project]\nsite_url = "https://example.org"');
  assert.match(zensical.copy('--sims=paxos'), /src="\/sims\//);
});

test('it warns if a book lacks the Markdown extension that its lessons need', () => {
  const warns = (settings, ...options) => /need a Markdown extension.*attr_list/s.test(newSite('docs', settings).copy('--dry-run', '--sims=paxos', ...options));
  assert.ok(warns('site_name: A book', '--lessons'));
  assert.ok(warns('markdown_extensions:\n  - toc\n#  - attr_list\nextra:\n  generator: false', '--answers'));
  assert.ok(!warns('site_name: A book', '--remove=lessons'));
  for (const settings of ['markdown_extensions:\r\n- toc\r\n\r\n- attr_list', 'markdown_extensions: [pymdownx.extra]', 'INHERIT: base.yml'])
    assert.ok(!warns(settings, '--lessons'), settings);
});

test('it accepts names as people type them', () => {
  const title = json('sims/coordination_service/texts.json').title;
  const report = newSite().copy('--dry-run', '--sims=Paxos,', `${title},`, 'sims/cap_theorem/', ',quorum-calculator/,', '--languages', 'ES,de-AT');
  assert.match(report, /--sims=paxos,coordination-service,cap-theorem,quorum-calculator --languages=es,de\)/);
});

test('it accepts a list whose commas PowerShell turned into spaces', () => {
  const title = json('sims/coordination_service/texts.json').title;
  const report = newSite().copy('--dry-run', `--sims=specified ${title} sims/paxos sims/cap-theorem`, '--languages=de-AT es', '--add=lessons offline');
  assert.match(report, /--sims=specified,coordination-service,paxos,cap-theorem --languages=de,es --lessons --offline\)/);
  assert.match(newSite().attempt('docs', '--sims=paxos raft').stderr, /no sim "paxos raft"/);
});

test("if the author's file is in the way, it suggests only options that work", () => {
  const site = newSite();
  const advice = (...options) => /by adding (.*)/.exec(site.attempt('docs', ...options).stderr)?.[1].split(' ');
  site.write('paxos/main.html');
  assert.match(site.copy('--dry-run', ...advice('--languages=de')), /--sims=specified,.* --languages=de\)/);
  assert.equal(advice('--sims=paxos'), undefined);
  for (const option of ['--sims=paxos,cap-theorem', '--add=paxos']) site.copy(option, ...advice(option));
  assert.equal(site.read('paxos/main.html'), 'mine');
  site.write('shared/questions.js');
  assert.match(site.attempt('docs', '--add=lessons,quorum-calculator').stderr, /add --replace.*\n$/);
});

test('the manual shows the iframe that it prints, and outside MkDocs it also prints the script', () => {
  const report = newSite().copy('--sims=quorum-calculator');
  for (const element of [/<iframe .*/, /<script .*/]) assert.equal(element.exec(text('docs/embed.md'))[0], element.exec(report)[0]);
});

test("GitHub Pages needs no .nojekyll, because Jekyll publishes a copy's files unchanged", () => {
  const site = newSite();
  site.copy('--sims=paxos,write-a-node', '--answers', '--offline', '--languages=de');
  const needed = site.files().filter((path) => !path.endsWith('/.prettierrc'));
  const isSkipped = (path) => /(^|\/)[_.#~]|~$/.test(path);
  const isConverted = (path) => path.endsWith('.md') || site.read(path).startsWith('---');
  assert.ok(needed.includes('paxos/main.html'));
  assert.deepEqual(needed.filter((path) => isSkipped(path) || isConverted(path)), []);
});

for (const options of ['', '--lessons', '--answers --languages=de', '--lessons --offline --languages=all']) {
  test(`every link leads to a file, and there are answers only if asked for: ${options || 'only sims'}`, () => {
    for (const site of [newSite(), newSite('docs', '')]) {
      const lessons = options ? options.split(' ') : ['--remove=lessons'];
      // Neighbors on the path, a sim with a lab, and the last sim.
      site.copy('--sims=consistent-hash-ring,sharding-strategies,replication-lag,write-a-node', ...lessons);
      const files = site.files();
      const exists = (path) => [path, path.replace(/index\.html$/, 'index.md')].some((each) => files.includes(each));
      for (const file of files.filter((path) => /\.(html|md)$/.test(path) && !path.endsWith('offline.html'))) {
        const page = site.read(file).replace(/<pre>[\s\S]*?<\/pre>|```[\s\S]*?```/g, '');
        const links = [...page.matchAll(/\s(?:href|src|srcset)="([^"]*)"|\]\(([^)]*)\)/g)].map((match) => match[1] ?? match[2]);
        for (const link of links.filter((each) => !/^(\w+:|[?#])/.test(each))) {
          assert.ok(exists(join(dirname(file), link.replace(/[?#].*/, '').replace(/^\.$/, 'index.html'))), `${file} leads to ${link}`);
        }
        if (page.includes('<nav class="top"')) assert.equal(page.includes('class="languages"'), options.includes('languages') && !file.includes('conformance'), file);
        if (!options.includes('answers')) assert.doesNotMatch(page, /<details class="answer"|answer key/, file);
      }
      assert.equal(files.some((path) => path.includes('/runs/')), options.includes('answers'));
      assert.equal(files.includes('replication-lag/students.html'), options !== '');
      assert.equal(files.includes('replication-lag/sheet.de.html'), options.includes('languages'));
      assert.equal(files.includes('replication-lag/sheet.es.html'), options.includes('all'));
      assert.ok(!files.includes('replication-lag/index.md') || !files.includes('replication-lag/index.html'));
      if (options) assert.doesNotMatch(site.read('shared/results.html'), /paxos/);
    }
  });
}

test('without options or an earlier copy, it copies everything but the answers', () => {
  const site = newSite();
  site.copy();
  const built = readdirSync('dist/sims', { recursive: true }).filter((path) => statSync(`dist/sims/${path}`).isFile());
  const added = [RECORD, ...[...SIM_IDS, 'shared'].map((folder) => `${folder}/.prettierrc`)];
  assert.deepEqual(site.files(), [...built.filter((path) => !/\/(index\.md|answers\.(\w+\.)?html|frame\.js|contents\.json|runs\/.*)$/.test(path)), ...added].sort());
  assert.doesNotMatch(site.read('paxos/main.html'), /<meta name="microsim-omits"/);
});

test("Prettier is told to skip our folders, JSON included, but not the author's", () => {
  const site = newSite();
  site.write('my-sim/main.html');
  site.copy('--sims=paxos');
  const settings = site.files().filter((path) => path.endsWith('.prettierrc'));
  assert.deepEqual(settings, ['paxos/.prettierrc', 'shared/.prettierrc']);
  for (const path of settings)
    assert.deepEqual(JSON.parse(site.read(path)), { requirePragma: true, overrides: [{ files: '*.json', options: { parser: 'yaml' } }] });
});

test("an upgrade keeps the choices and the author's files, and removes only what an earlier copy wrote", () => {
  const site = newSite();
  const own = ['my-sim/main.html', 'paxos/notes.md', 'shared/mine.12345678.js'];
  for (const path of own) site.write(path);
  site.copy('--sims=paxos,cap-theorem', '--languages=de');
  const files = site.files();
  const record = JSON.parse(site.read(RECORD));
  const older = ['shared/page.00000000.js', 'paxos/main.html'];
  site.write(RECORD, JSON.stringify({ ...record, files: [...record.files, older[0]], hashes: { ...record.hashes, ...Object.fromEntries(older.map((path) => [path, hashOf('older')])) } }));
  for (const path of older) site.write(path, 'older');
  site.copy();
  assert.deepEqual(site.files(), files);
  assert.match(site.read('paxos/main.html'), /^<!doctype/);

  site.copy('--offline');
  assert.deepEqual(site.files(), [...files, 'cap-theorem/offline.html', 'paxos/offline.html'].sort());
  assert.match(site.copy('--sims', 'quorum-calculator'), /Removed.*: cap-theorem, paxos/);
  assert.deepEqual(site.folders(), ['my-sim', 'paxos', 'quorum-calculator', 'shared']);
  assert.deepEqual(site.files().filter((path) => /paxos|cap-|mine|my-sim/.test(path)), own);
  for (const path of ['quorum-calculator/offline.html', 'shared/languages/de/shared.json']) assert.ok(existsSync(site.at(path)), path);
});

test('a mistake gets a message that says what is allowed, and nothing is written', () => {
  const site = newSite();
  const refuses = (args, message) => {
    const listing = () => existsSync(site.at()) && site.files();
    const before = listing();
    const { status, stderr } = site.attempt(...args.split(' '));
    assert.equal(status, 1, args);
    assert.match(stderr, message);
    assert.deepEqual(listing(), before);
  };
  refuses('docs --sims=paxos,quorum', /no sim "quorum"; choose from specified, all, .*quorum-calculator/);
  refuses('docs --sims=', /no sim ""; choose from/);
  refuses('docs --sims=paxos --languages=fr', /no language "fr"; choose from all, en, de/);
  refuses('docs --lesson', /no option "--lesson"; choose from .*--lessons/);
  refuses('doc --sims=paxos', /no folder "doc"; choose from docs/);
  refuses('--sims=paxos', /takes one folder/);
  refuses('docs --sims paxos cap-theorem', /Separate names with commas/);
  refuses('docs --add=es', /has no sims yet/);
  refuses('docs --remove=paxos', /has no sims yet/);
  refuses('docs --sims=paxos --remove=paxos', /would leave no sims/);
  site.write('paxos/main.html');
  refuses('docs --sims=paxos,cap-theorem', /in the way.*:\n {2}docs\/sims\/paxos\/main\.html\nTo go on/);
  site.write('cap-theorem');
  refuses('docs --sims=cap-theorem,paxos', /in the way.*:\n {2}docs\/sims\/cap-theorem\n {2}docs\/sims\/paxos\/main\.html\n/);
  refuses('docs --sims=cap-theorem --replace', /in the way/);
  refuses('docs --keep-edits', /no option "--keep-edits"/);
  refuses('docs --answers=no', /no option "--answers=no"/);
  refuses('docs --answer-keys', /takes a folder/);
  for (const record of ['<<<<<<< HEAD', '', '{}', '{"choices":{"sims":[],"languages":[],"extras":[]},"files":[]}', '{"choices":{"sims":["all"],"languages":[],"extras":[]},"files":["../index.md"]}']) {
    site.write(RECORD, record);
    refuses('docs', /copied\.json is damaged/);
  }
});

test("it doesn't copy the build onto itself", () => {
  const site = newSite();
  symlinkSync(resolve('dist/sims'), site.at());
  assert.match(site.attempt('docs').stderr, /is the folder that the sims are copied from/);
});

test('in a clone, it checks its arguments before it builds', () => {
  const { status, stdout, stderr } = spawnSync('node', ['tools/copy.mjs', emptyFolder(), '--sims=raft'], { encoding: 'utf8' });
  assert.deepEqual([status, stdout], [1, '']);
  assert.match(stderr, /no sim "raft"; choose from .*leader-election/);
});

test('a sim offers its lab only in a copy that has it, and still leads to the next sim', () => {
  const site = newSite();
  const nextSimAfter = (option) => {
    site.copy('--sims=leader-election,paxos', option);
    return /<template id="next-sim".*?>/.exec(site.read('leader-election/main.html'))[0];
  };
  const withLab = nextSimAfter('--lessons');
  assert.match(withLab, / data-id="paxos" .* data-lab>/);
  assert.equal(nextSimAfter('--remove=lessons'), withLab.replace(' data-lab', ''));
});
