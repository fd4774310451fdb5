// Running the `copy` command again loses nothing of the author's.

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { json } from '../../web/generator/common/files.mjs';
import { hashOf, RECORD } from '../../web/package/npm/copy/record.mjs';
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
  const edited = `${site.read(LESSON)}See [quorums](../quorum-calculator/index.md).`;
  site.write(LESSON, edited);
  changeRecord(site, ({ choices }) => (choices.keepEdits = false)); // as 0.11.0 wrote it
  site.copy();
  assert.match(
    site.copy('--sims=paxos', '--lessons'),
    /index\.md \(remove its dead links: \.\.\/quorum-calculator\/index\.md\)/,
  );
  assert.deepEqual([site.read(LESSON), site.read(style), hasBackup(site)], [edited, 'old', false]);
  assert.equal(saved(site, site.copy('--no-keep-edits'), LESSON), edited);
  assert.ok(!existsSync(site.at(style)));
  site.write(LESSON, edited);
  site.copy();
  assert.equal(site.read(LESSON), edited);
});

test('an edited lesson stays, whatever it contains', () => {
  const site = newBook();
  const original = site.read(LESSON);
  for (const addition of [
    '<details class="answer">Mine</details>',
    'TODO: Describe what this MicroSim demonstrates.',
    '<script src="../shared/lesson.00000000.js"></script>',
  ]) {
    site.write(LESSON, original + addition);
    site.copy();
    assert.equal(site.read(LESSON), original + addition);
  }
  assert.ok(!hasBackup(site));
});

test('an edited lesson is named once, and again when our version changes', () => {
  const site = newBook();
  site.write(LESSON, '<details class="answer">');
  const kept = () => /Kept your version.*\n +(.*)/.exec(site.copy())?.[1];
  const line = 'docs/sims/paxos/index.md (it has answers, which anyone can read)';
  assert.deepEqual([kept(), kept()], [line, undefined]);
  site.write('../../mkdocs.yml', 'site_url: https://example.org/'); // for the lesson's embed code
  assert.deepEqual([kept(), kept()], [line, undefined]);
});

test('any other edited file stops an upgrade, unless --replace saves it', () => {
  const site = newBook();
  for (const path of [LESSON, 'paxos/frame.js']) site.write(path);
  const before = snapshot(site);
  assert.match(site.attempt('docs', '--add=de').stderr, /in the way.*:\n {2}docs\/sims\/paxos\/frame\.js\nTo go on/);
  assert.deepEqual(snapshot(site), before);
  assert.equal(saved(site, site.copy('--replace'), 'paxos/frame.js'), 'mine');
  assert.equal(site.read(LESSON), 'mine');
});

test("without a record or its checksums, whatever differs from ours is the author's", () => {
  for (const lose of [
    (site) => rmSync(site.at(RECORD)),
    (site) => changeRecord(site, (record) => delete record.hashes),
  ]) {
    const site = newBook();
    const [original, options] = [site.read(LESSON), ['--sims=paxos,quorum-calculator', '--replace']];
    lose(site);
    for (const path of [LESSON, 'shared/embed.js']) site.write(path);
    assert.match(site.attempt('docs', options[0]).stderr, /in the way.*:\n {2}docs\/sims\/shared\/embed\.js\nTo go on/);
    const report = site.copy(...options);
    assert.match(report, /Kept your version of these pages.*\n.*paxos\/index\.md\n$/);
    assert.equal(saved(site, report, 'shared/embed.js'), 'mine');
    assert.equal(saved(site, site.copy(...options, '--no-keep-edits'), LESSON), 'mine');
    assert.equal(site.read(LESSON), original);
  }
});

test('a copy that moves into a book gets Markdown lessons, unless the author has edited one in HTML', () => {
  for (const isEdited of [false, true]) {
    const site = newSite();
    site.copy('--sims=paxos', '--lessons');
    if (isEdited) site.write('paxos/index.html');
    site.write('../../mkdocs.yml', '');
    site.copy();
    assert.deepEqual(
      site.files().filter((path) => path.startsWith('paxos/index.')),
      [isEdited ? 'paxos/index.html' : LESSON],
    );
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

test('the same options repair a copy that has lost its record or its shared folder', () => {
  const site = newBook('--languages=es');
  const before = snapshot(site);
  for (const lost of [RECORD, 'shared']) {
    rmSync(site.at(lost), { recursive: true });
    site.copy('--sims=paxos,quorum-calculator', '--languages=es');
    assert.deepEqual(snapshot(site), before);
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
  for (const bytes of [Buffer.from(`\ufeff${wording}`), Buffer.from(`\ufeff${wording}`, 'utf16le')]) {
    site.write('wording.json', bytes);
    site.copy();
    const tables = JSON.parse(/id="wording-en">(.*?)<\/script>/.exec(site.read('quorum-calculator/main.html'))[1]);
    assert.equal(tables['quorum-calculator'].simulate_write, 'Café // </script> $&');
    assert.deepEqual(readFileSync(site.at('wording.json')), bytes);
  }
  const changed = snapshot(site).flatMap(([path, hash]) => (hash === before.get(path) ? [] : path));
  assert.ok(changed.includes('quorum-calculator/main.html'));
  assert.deepEqual(
    changed.filter((path) => !/^(quorum-calculator\/.*\.(html|md)|index\.md)$/.test(path)),
    [RECORD, 'wording.json'],
  );
});

function asFormat1(site) {
  changeRecord(site, (record) => {
    delete record.format;
    delete record.wording;
    delete record.reported;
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
    changeRecord(site, ({ hashes }) => (hashes[page] = hashOf(site.read(page))));
    for (const text of ['Save', 'Store']) {
      site.write('wording.json', JSON.stringify({ 'quorum-calculator': { [former]: text } }));
      assert.doesNotMatch(site.copy(), /Skipped/);
      assert.ok(rewords(site, text), `${former}: ${text}`);
    }
  }
});

test('a person’s new name reaches every sentence, and no other word', () => {
  const id = 'replication-topology-comparison';
  const site = newBook(`--add=${id}`);
  site.write('wording.json', JSON.stringify({ [id]: { Ann: 'Priya' } }));
  assert.doesNotMatch(site.copy(), /Skipped/);
  const reworded = JSON.parse(/id="wording-en">(.*?)<\/script>/s.exec(site.read(`${id}/main.html`))[1])[id];
  for (const [key, english] of Object.entries(json(`dist/sims/shared/languages/en/${id}.json`)))
    assert.equal(reworded[key] ?? english, english.replace(/\bAnn\b/g, 'Priya'), key);
  assert.doesNotMatch(site.read(`${id}/index.md`).replace(/^---\n.*?\n---\n/s, ''), /\bAnn\b/);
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
    ['{"all": {"simulate_writ": "a"}}', 0, /"simulate_writ" .* doesn't list that text or key.*\n +"simulate_write"/],
    ['{"paxos": {"Reset": "{n}"}}', 0, /"Reset" .* has no value \{n\}/],
    ['{"de/paxos": {"title": "a"}}', 0, /"de\/paxos", which isn't in this copy/],
    [' '.repeat(1e6 + 1), 1, /wording\.json .* limit of 1 MB/],
    ['{"a":'.repeat(1e5), 1, /more than 32 levels/],
    ['{"raft": {}}', 1, /no sim "raft"; choose from/],
    ['{"Reset": "a"}', 1, /"Reset" must be a sim/],
    ['{"paxos": {},\n"paxos": {}}', 1, /again in line 2/],
    [Buffer.from('{\n"paxos": {"title": "Café"}}', 'latin1'), 1, /not in UTF-8 \(line 2\)/],
    ['{\n“paxos”: {}}', 1, /line 2 has the wrong kind of quotation mark/],
  ]) {
    site.write('wording.json', wording);
    const { status, stdout, stderr } = site.attempt('docs');
    assert.equal(status, expectedStatus, wording);
    assert.match(stdout + stderr, message);
  }
});

test('an edited style sheet that a release has renamed stops the upgrade, unless --replace saves it', () => {
  for (const isLoadedByLesson of [false, true]) {
    const site = newBook();
    const style = site.files().find((path) => /^shared\/reading\..*css$/.test(path));
    const old = 'shared/reading.00000000.css';
    rmSync(site.at(style));
    changeRecord(site, ({ files, hashes }) => {
      files[files.indexOf(style)] = old;
      hashes[old] = hashOf('old');
    });
    site.write(old);
    if (isLoadedByLesson) site.write('paxos/students.html', `<link href="../${old}">`);
    const before = snapshot(site);
    const { stderr } = site.attempt('docs');
    assert.ok(stderr.includes(`\n  docs/sims/${old} -> docs/sims/${style}\n`), stderr);
    assert.match(stderr, /would no longer apply.*--replace/s);
    assert.deepEqual(snapshot(site), before);
    const report = site.copy('--replace');
    assert.equal(isLoadedByLesson ? site.read(old) : saved(site, report, old), 'mine');
    assert.match(site.copy(), /is up to date/);
  }
});

test('a cached page from before shared/refresh.js gets that script in place of its first one, and keeps its styles', () => {
  const site = newBook();
  const old = ['shared/begin.00000000.js', 'shared/page.00000000.css', 'shared/page.00000000.js'];
  for (const path of old) site.write(path, 'old');
  changeRecord(site, (record) => {
    record.files = [...record.files.filter((path) => path !== 'shared/refresh.js'), ...old];
    for (const path of old) record.hashes[path] = hashOf('old');
  });
  site.copy();
  assert.match(site.copy(), /is up to date/);
  assert.deepEqual(
    old.map((path) => existsSync(site.at(path)) && site.read(path)),
    [site.read('shared/refresh.js'), 'old', false],
  );
});
