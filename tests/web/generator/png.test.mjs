import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PNG } from 'pngjs';
import { smallPng } from '../../../web/generator/images/png.mjs';

test('a small picture has the colors that matter, even the rare ones', () => {
  const [width, height] = [40, 30];
  const data = new Uint8ClampedArray(4 * width * height);
  for (let i = 0; i < width * height; ++i) data.set([200 + (i % 50), 240, 255, 255], 4 * i); // nearly the same
  data.set([179, 38, 30, 255], 4 * (7 * width + 3));
  const file = smallPng({ width, height, data }, 4);
  const seen = PNG.sync.read(file);
  assert.deepEqual([seen.width, seen.height], [width, height]);
  for (let i = 0; i < data.length; ++i) assert.ok(Math.abs(seen.data[i] - data[i]) <= 25, `byte ${i}`);
  assert.deepEqual([...seen.data.subarray(4 * (7 * width + 3), 4 * (7 * width + 4))], [179, 38, 30, 255]);
});
