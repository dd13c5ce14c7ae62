import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { referencePages } from '../src/reference';

test('the reference is current; if not, run `npm run docs:reference`', async () => {
  const outdated = Object.entries(await referencePages()).filter(
    ([name, text]) => readFileSync(join(__dirname, '../../../../docs/reference', name), 'utf8') !== text,
  );
  expect(outdated.map(([name]) => name)).toEqual([]);
});
