import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isRolledBack } from './installed-build';

const OWN_DATE = '2026-12-30T00:00:00Z';
const directory = mkdtempSync(join(tmpdir(), 'installed-'));
afterAll(() => rmSync(directory, { recursive: true }));

test.each([
  ['older', '{"BuildDate": "2026-12-29T00:00:00Z"}', true],
  ['the same', `{"BuildDate": "${OWN_DATE}"}`, false],
  ['newer', '{"BuildDate": "2027-01-01T00:00:00Z"}', false],
  ['broken', 'Segmentation fault', false],
])('the installed program is %s', async (name, output, expected) => {
  writeFileSync(join(directory, name), `#!/bin/sh\necho '${output}'\n`, { mode: 0o755 });
  expect(await isRolledBack(join(directory, name), OWN_DATE)).toBe(expected);
});

test('a program that is gone is no rollback', async () => {
  expect(await isRolledBack(join(directory, 'none'), OWN_DATE)).toBe(false);
});
