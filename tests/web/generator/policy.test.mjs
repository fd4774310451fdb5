// The policy of a page allows what the page contains, and nothing else.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withPolicy } from '../../../web/generator/common/policy.mjs';

const page = (rest) => `<head>\n    <meta charset="utf-8">\n    ${rest}`;
const policyOf = (rest) => /Content-Security-Policy" content="([^"]*)"/.exec(withPolicy(page(rest)))[1];

test('a page of text may load its styles, fonts and pictures', () => {
  assert.equal(
    policyOf('<link rel="stylesheet" href="a.css">'),
    "default-src 'none'; style-src 'self'; font-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'",
  );
});

test('a hash allows a script inside a page; inline scripts are never allowed in general', () => {
  const policy = policyOf('<script>alert(1)</script><script type="application/wasm">AA==</script>');
  // printf 'alert(1)' | openssl dgst -sha256 -binary | base64
  assert.match(policy, /script-src 'sha256-bhHHL3z2vDgxUt0W3dWQOrprscmda2Y5pLsLg4GF\+pI=';/);
  assert.doesNotMatch(policy, /unsafe/);
});

test('a sim may compile its module; a chapter may show frames', () => {
  assert.match(policyOf('<meta name="microsim" content="x"><script src="a.js">'), /script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'/);
  assert.match(policyOf('<iframe src="a.html">'), /frame-src 'self'/);
});

test('a page without a place for the policy is an error of the build', () => {
  assert.throws(() => withPolicy('<p>Hello'), /lacks <meta charset/);
});

test('Prettier is told to skip a page whose policy has a hash', () => {
  assert.match(withPolicy(`<html>${page('<style>a{}</style>')}`), /^<!-- prettier-ignore -->\n<html>/);
  assert.match(withPolicy(`<html>${page('<script src="a.js"></script>')}`), /^<html>/);
});
