import { chownSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ownerWarnings } from './host-warnings';

test("only root is warned, and only in another user's data directory", () => {
  const [directory, owner] = [mkdtempSync(join(tmpdir(), 'owner-')), process.getuid() || 1234];
  chownSync(directory, owner, -1);
  const warnings = [
    ownerWarnings(directory, 0),
    ownerWarnings(directory, owner),
    ownerWarnings('/', 0),
    ownerWarnings('', 0),
  ];
  rmSync(directory, { recursive: true });
  expect(warnings).toEqual([[expect.stringContaining(`chown -R ${owner} ${directory}`)], [], [], []]);
});
