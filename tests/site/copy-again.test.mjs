// Running the `copy` command again loses nothing of the author's.

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { json, text } from '../../web/generator/common/files.mjs';
import { fingerprintsOf, isLesson } from '../../web/package/npm/copy/lessons.mjs';
import { hashOf, RECORD } from '../../web/package/npm/copy/record.mjs';
import { selectFiles } from '../../web/package/npm/copy/select.mjs';
import { isNewer } from '../../web/package/npm/copy/version.mjs';
import { newSite } from './new-site.mjs';

const LESSON = 'paxos/index.md';

function newBook(...options) {
  const site = newSite('docs', 'markdown_extensions: [attr_list]');
  site.copy('--sims=paxos,quorum-calculator', '--lessons', ...options);
  return site;
}

const snapshot = (site) => site.files().map((path) => [path, hashOf(site.read(path))]);
const hasBackup = (site) => existsSync(join(site.cwd, '.microsims-backup'));
const saved = (site, report, path) =>
  readFileSync(join(site.cwd, /\.microsims-backup\/[\d-]+/.exec(report)[0], path), 'utf8');

function changeRecord(site, change) {
  const record = JSON.parse(site.read(RECORD));
  change(record);
  site.write(RECORD, JSON.stringify(record));
}

test('an edited file is saved outside the site and named, whether it is replaced or removed', () => {
  const site = newBook();
  const original = site.read(LESSON);
  site.write(LESSON, original.replaceAll('\n', '\r\n')); // as Git does on Windows
  site.copy('--add=write-a-node');
  assert.ok(!hasBackup(site));
  site.write(LESSON, 'first');
  const first = site.copy('--remove=write-a-node', '--no-keep-edits');
  assert.match(first, /replacing these files:\n {2}docs\/sims\/paxos\/index\.md -> \.microsims-backup.*\n$/);
  assert.equal(site.read(LESSON), original);
  site.write(LESSON, 'second');
  const second = site.copy('--remove=paxos');
  assert.match(second, /removing these files:\n.*paxos\/index\.md/);
  assert.deepEqual(
    [first, second].map((report) => saved(site, report, LESSON)),
    ['first', 'second'],
  );
});

test("nothing changes in a dry run, or if an edit can't be saved", () => {
  const site = newBook();
  site.write(LESSON);
  const before = snapshot(site);
  assert.match(site.copy('--remove=paxos', '--dry-run'), /Would remove: paxos.*Would save.*paxos\/index\.md/s);
  assert.ok(!hasBackup(site));
  site.write('../../.microsims-backup');
  assert.match(site.attempt('docs', '--no-keep-edits').stderr, /couldn't be saved/);
  assert.deepEqual(snapshot(site), before);
});

test('an edited lesson stays, with the old styles that it loads', () => {
  const site = newBook();
  const style = 'shared/reading.00000000.css';
  site.write(style, 'old');
  changeRecord(site, ({ files, hashes }) => {
    files.push(style);
    hashes[style] = hashOf('old');
  });
  site.write('paxos/students.html', `<link href="../${style}">`);
  const edited = `${site.read(LESSON)}Mine`;
  site.write(LESSON, edited);
  changeRecord(site, ({ choices }) => (choices.keepEdits = false)); // as 0.11.0 wrote it
  site.copy();
  assert.match(
    site.copy('--sims=paxos', '--lessons'),
    /index\.md \(remove its dead links: \.\.\/quorum-calculator\/index\.html/,
  );
  assert.deepEqual([site.read(LESSON), site.read(style), hasBackup(site)], [edited, 'old', false]);
  assert.equal(saved(site, site.copy('--no-keep-edits'), LESSON), edited);
  assert.ok(!existsSync(site.at(style)));
  site.write(LESSON, edited);
  site.copy();
  assert.equal(site.read(LESSON), edited);
});

test('a page that is restored after an upgrade gets the current scripts and styles, and stays edited', () => {
  const site = newBook();
  const page = 'paxos/students.html';
  const edited = `${site.read(page)}Größe`;
  const restored = edited.replace(/\.[0-9a-f]{8}\.(js|css)/g, '.00000000.$1');
  assert.notEqual(restored, edited);
  site.write(page, restored);
  site.copy('--keep-edits');
  site.copy();
  assert.equal(site.read(page), edited);
});

test('a record without hashes, as 0.8.0 wrote it, loses no edit', () => {
  const site = newBook();
  changeRecord(site, (record) => delete record.hashes);
  for (const path of [LESSON, 'shared/embed.js']) site.write(path);
  site.write('paxos/sheet.html', text('tests/site/paxos-sheet-0.8.0.html'));
  const report = site.copy();
  assert.match(report, /Kept your version of these lessons:\n.*index\.md\n$/);
  assert.equal(saved(site, report, 'shared/embed.js'), 'mine');
  assert.equal(saved(site, site.copy('--no-keep-edits'), LESSON), 'mine');
});

test('without checksums, it keeps a released lesson with a changed link, and names one that it replaces', () => {
  const sheet = 'paxos/sheet.html';
  const released = text('tests/site/paxos-sheet-0.8.0.html');
  const site = newBook();
  const current = site.read(sheet);
  function upgrade(lesson) {
    changeRecord(site, (record) => delete record.hashes);
    site.write(sheet, lesson);
    return site.copy();
  }
  for (const edited of [
    released.replace('task=forget', 'task=convert'),
    released.replace('../shared/results.html', 'https://example.org/hand-in'),
  ]) {
    assert.match(upgrade(edited), /Kept your version of these lessons:\n.*sheet\.html/);
    assert.equal(site.read(sheet).split('</head>')[1], edited.split('</head>')[1]); // the head gets the current styles
  }
  const report = upgrade(released);
  assert.match(report, /Replaced these lessons.*\n.*paxos: sheet\.html\n/);
  assert.deepEqual([site.read(sheet), saved(site, report, sheet)], [current, released]);
});

test('without a record, it keeps only the edited lessons', () => {
  const site = newBook();
  rmSync(site.at(RECORD));
  site.write('paxos/sheet.html', text('tests/site/paxos-sheet-0.8.0.html'));
  site.write(LESSON, `${site.read(LESSON)}Mine`);
  // Another language changes every page's menu.
  assert.match(site.copy('--add=de'), /Kept these lessons.*\n.*paxos\/index\.md\n\n/);
  assert.match(site.read('paxos/students.html'), /students\.de\.html/);
});

test("a lesson's fingerprints don't depend on the copy's choices", () => {
  for (const choices of [
    { sims: ['all'], languages: [], extras: ['lessons'], markdown: true },
    { sims: ['specified'], languages: ['de'], extras: ['answers'], markdown: false },
  ]) {
    const lessons = [...selectFiles('dist/sims', choices, 'https://example.org/')].filter(([path]) => isLesson(path));
    assert.ok(lessons.length);
    for (const [path, lesson] of lessons)
      assert.deepEqual(fingerprintsOf(lesson), fingerprintsOf(text(`dist/sims/${path}`)), path);
  }
});

test('versions are ordered by their numbers', () => {
  const versions = ['0.9.0', '0.9.2', '0.9.10', '0.10.0', '0.10.1', '1.0.0'];
  for (const [i, one] of versions.entries())
    for (const [j, other] of versions.entries()) assert.equal(isNewer(one, other), i > j, `${one}, ${other}`);
});

test('a copy from a newer release is replaced only with --downgrade', () => {
  const site = newBook();
  const original = snapshot(site);
  assert.equal(JSON.parse(site.read(RECORD)).version, json('package.json').version);
  changeRecord(site, (record) => {
    record.version = '100.0.0';
    record.choices.sims.push('a-later-sim');
  });
  const newer = snapshot(site);
  assert.match(site.attempt('docs', '--add=de').stderr, /from version 100\.0\.0, which is newer.*--downgrade/);
  assert.deepEqual(snapshot(site), newer);
  site.copy('--downgrade');
  assert.deepEqual(snapshot(site), original);
  for (const version of ['0.2.0', undefined]) {
    changeRecord(site, (record) => Object.assign(record, { version }));
    site.copy();
    assert.deepEqual(snapshot(site), original);
  }
});

test('the undo of --remove brings back "all", and the files that only "all" has', () => {
  const site = newSite();
  site.copy('--sims=all', '--languages=all');
  const before = snapshot(site);
  for (const names of ['paxos,de', 'es']) {
    site.copy(.../with only (.*)/.exec(site.copy(`--remove=${names}`))[1].split(' '));
    assert.deepEqual(snapshot(site), before);
  }
});

test('it lists what --sims removes, with an option that brings it back', () => {
  const site = newBook('--languages=es', '--answers');
  const before = site.files();
  const report = site.copy('--sims=paxos');
  assert.match(report, /Removed: quorum-calculator\n/);
  site.copy(/--add=.*/.exec(report)[0]);
  assert.deepEqual(site.files(), before);
  assert.match(site.copy('--remove=answers', '--dry-run'), /Would remove: answers\n/);
  assert.match(site.copy('--remove=lessons,es', '--dry-run'), /Would remove: es, lessons, answers\n/);
});

test('a copy stays the same after it loses its record or its shared folder', () => {
  const site = newBook('--languages=es');
  const before = site.files();
  for (const lost of [RECORD, 'shared']) {
    rmSync(site.at(lost), { recursive: true });
    site.copy();
    assert.deepEqual(site.files(), before);
  }
});

test("after a run that stopped halfway, none of our files passes for the author's", () => {
  const site = newBook();
  const before = snapshot(site);
  const obstacle = site.at('quorum-calculator/main.html.unfinished');
  mkdirSync(obstacle);
  assert.match(site.attempt('docs', '--add=cap-theorem,de').stderr, /the copy is incomplete/);
  rmSync(obstacle, { recursive: true });
  site.copy('--remove=cap-theorem,de');
  assert.deepEqual(snapshot(site), before);
  assert.ok(!hasBackup(site));
});

test('wording changes only the sim that it concerns, however the file was saved', () => {
  const site = newBook();
  const before = new Map(snapshot(site));
  const { simulate_write: label } = json('sims/quorum_calculator/texts.json');
  const wording = `// Ours\r\n{"Quorum Calculator": {\r\n\u00a0"${label}": "Café // </script> $&",\r\n}}`;
  for (const bytes of [
    Buffer.from(`\ufeff${wording}`),
    Buffer.from(`\ufeff${wording}`, 'utf16le'),
    Buffer.from(wording, 'latin1'),
  ]) {
    site.write('wording.json', bytes);
    site.copy();
    const tables = JSON.parse(/id="wording-en">(.*?)<\/script>/.exec(site.read('quorum-calculator/main.html'))[1]);
    assert.equal(tables['quorum-calculator'].simulate_write, 'Café // </script> $&');
    assert.deepEqual(readFileSync(site.at('wording.json')), bytes);
  }
  const changed = snapshot(site).flatMap(([path, hash]) => (hash === before.get(path) ? [] : path));
  assert.ok(changed.includes('quorum-calculator/main.html'));
  assert.deepEqual(
    changed.filter((path) => !/^quorum-calculator\/.*\.(html|md)$/.test(path)),
    [RECORD, 'wording.json'],
  );
});

function asFormat1(site) {
  changeRecord(site, (record) => {
    delete record.format;
    delete record.wording;
  });
}

test('answer keys that came by default are removed once, and keys that the author asked for stay', () => {
  const hasKeys = (site) => existsSync(site.at('paxos/answers.html'));
  const site = newBook('--answers');
  asFormat1(site);
  site.copy();
  assert.ok(hasKeys(site));
  asFormat1(site);
  changeRecord(site, ({ choices }) =>
    Object.assign(choices, { languages: ['all'], extras: ['lessons', 'answers', 'offline'] }),
  );
  assert.match(site.copy(), /Removed: answers.*run the command with --answers.*--answer-keys=/s);
  assert.ok(!hasKeys(site) && existsSync(site.at(LESSON)));
  site.copy('--answers');
  site.copy();
  assert.ok(hasKeys(site));
});

test('an entry of the wording outlasts a release that rewords its text or renames its key', () => {
  const { simulate_write: label } = json('sims/quorum_calculator/texts.json');
  const page = 'quorum-calculator/main.html';
  const rewords = (site, text) => site.read(page).includes(`"simulate_write":"${text}"`);
  for (const former of ['Former Label', 'former_key']) {
    const site = newBook();
    site.write('wording.json', JSON.stringify({ all: { [label]: 'Save' } }));
    site.copy();
    // Make it the copy of a release that had the former name.
    asFormat1(site);
    const [ours, theirs] =
      former === 'former_key' ? ['"simulate_write":', '"former_key":'] : [`"${label}":"Save"`, `"${former}":"Save"`];
    site.write(page, site.read(page).replace(ours, theirs));
    for (const text of ['Save', 'Store']) {
      site.write('wording.json', JSON.stringify({ 'quorum-calculator': { [former]: text } }));
      assert.doesNotMatch(site.copy(), /Skipped/);
      assert.ok(rewords(site, text), `${former}: ${text}`);
    }
  }
});

test('a record that exceeds a limit is refused, with the limit', () => {
  const site = newBook();
  for (const [record, limit] of [
    [' '.repeat(1e7 + 1), /limit of 10 MB/],
    ['['.repeat(1e5), /more than 32 levels/],
  ]) {
    site.write(RECORD, record);
    assert.match(site.attempt('docs').stderr, limit);
  }
});

test('a mistake in the wording is named', () => {
  const site = newBook();
  for (const [wording, expectedStatus, message] of [
    ['{"all": {"simulate_writ": "a"}}', 0, /"simulate_writ" .* no such text or key.*\n +"simulate_write"/],
    ['{"paxos": {"title": "{n}"}}', 0, /"title" .* has no value \{n\}/],
    ['{"de/paxos": {"title": "a"}}', 0, /"de\/paxos", which isn't in this copy/],
    [' '.repeat(1e6 + 1), 1, /wording\.json .* limit of 1 MB/],
    ['{"a":'.repeat(1e5), 1, /more than 32 levels/],
    ['{"raft": {}}', 1, /no sim "raft"; choose from/],
    ['{"Reset": "a"}', 1, /"Reset" must be a sim/],
    ['{"paxos": {},\n"paxos": {}}', 1, /again in line 2/],
    ['{\n“paxos”: {}}', 1, /line 2 has the wrong kind of quotation mark/],
  ]) {
    site.write('wording.json', wording);
    const { status, stdout, stderr } = site.attempt('docs');
    assert.equal(status, expectedStatus, wording);
    assert.match(stdout + stderr, message);
  }
});
