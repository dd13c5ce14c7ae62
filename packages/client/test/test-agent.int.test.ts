import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startTribune } from '../src/testing';

test.each([
  ['bind: address already in use', 3],
  ['invalid config key', 1],
])('an agent that fails with "%s" is started %i times', async (message, starts) => {
  const directory = mkdtempSync(join(tmpdir(), 'tribune-test-agent-'));
  const binary = join(directory, 'agent');
  writeFileSync(binary, `#!/bin/sh\necho >> "$0.starts"\necho '${message}' >&2\nexit 1\n`, { mode: 0o755 });
  await expect(startTribune({ binary })).rejects.toThrow(message);
  expect(readFileSync(`${binary}.starts`)).toHaveLength(starts);
  rmSync(directory, { recursive: true });
});
