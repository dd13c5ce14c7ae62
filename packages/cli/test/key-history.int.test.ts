import { CliAgent } from './cli-agent';

let agent: CliAgent;
beforeAll(async () => void (agent = await CliAgent.start()));
afterAll(() => agent.stop());

/** The first column of each version, the newest first. */
async function revisions(key: string): Promise<readonly string[]> {
  const { stdout } = await agent.run('kv', 'history', key);
  const [head, ...lines] = stdout.trimEnd().split('\n');
  expect(head).toMatch(/^Revision +Time +Action +Bytes +Author +Message$/);
  return lines.map((line) => line.split(' ')[0]!);
}

test('the history of a key, differences and older values', async () => {
  await agent.run('kv', 'put', 'app/config', 'one\ntwo\nthree\n');
  await agent.run('kv', 'put', '-flags=18446744073709551615', 'app/config', 'one\n2\nthree\n');
  await agent.run('kv', 'put', '-flags=18446744073709551615', 'app/config', 'one\n2\n3\n');
  const [, second, first] = await revisions('app/config');
  expect((await agent.run('kv', 'get', `-revision=${first}`, 'app/config')).stdout).toBe('one\ntwo\nthree\n\n');
  expect((await agent.run('kv', 'diff', 'app/config', first!, second!)).stdout).toBe(`Flags: 0 -> 18446744073709551615
--- app/config	revision ${first}
+++ app/config	revision ${second}
@@ -1,3 +1,3 @@
 one
-two
+2
 three
`);
  expect((await agent.run('kv', 'diff', 'app/config')).stdout).toContain('-three\n+3\n');
  expect((await agent.run('kv', 'diff', 'app/config', '0s')).stdout).toBe('No difference.\n');
  await agent.run('kv', 'put', '-base64', 'app/config', 'AP8=');
  expect((await agent.run('kv', 'diff', 'app/config', first!)).stdout).toBe(
    `The values differ: 14 bytes (revision ${first}), 2 bytes (now).\n`,
  );
});

test('who has changed a key, and why', async () => {
  await agent.run('kv', 'put', '-message', 'für Änderung 7', 'app/why', '1');
  await agent.run('kv', 'delete', '-message=no longer used', 'app/why');
  const { stdout } = await agent.run('kv', 'history', 'app/why');
  expect(stdout).toMatch(/ here +no longer used\n.* here +für Änderung 7\n$/);
  const { code, stderr } = await agent.run('kv', 'put', `-message=${'x'.repeat(513)}`, 'app/why', '1');
  expect([code, stderr]).toEqual([1, expect.stringContaining('message has 513 bytes, at most 512 are allowed')]);
});

test('one key and a deleted tree are restored', async () => {
  for (const key of ['tree/a', 'tree/b']) await agent.run('kv', 'put', key, key);
  await agent.run('kv', 'delete', '-message=cleaning up', '-recurse', 'tree/');
  const preview = await agent.run('kv', 'restore', '-undo', '-recurse', '-dry-run', 'tree/');
  expect(preview.stdout).toMatch(/^create tree\/a\ncreate tree\/b\n2 keys would be restored to revision \d+\n$/);
  expect((await agent.run('kv', 'get', '-keys', 'tree/')).stdout).toBe('');
  const { stdout } = await agent.run('kv', 'restore', '-undo', '-recurse', 'tree/');
  expect(stdout).toBe(preview.stdout.replace('would be ', ''));
  const [restored, , created] = await revisions('tree/a');
  await agent.run('kv', 'put', 'tree/a', 'new');
  expect((await agent.run('kv', 'restore', 'tree/a', created!)).stdout).toBe('Success! Restored key: tree/a\n');
  expect((await agent.run('kv', 'get', 'tree/a')).stdout).toBe('tree/a\n');
  expect(Number(restored)).toBeGreaterThan(Number(created));
  const { stdout: history } = await agent.run('kv', 'history', 'tree/a');
  expect(history).toMatch(new RegExp(` restored to revision ${created}\n`));
  expect(history).toMatch(/ undo of revision \d+\n/);
  expect(history).toMatch(/ cleaning up\n/);
});

test.each([
  [['kv', 'history', 'none'], 'Error! The history has no change of the key: none\n'],
  [['kv', 'restore', 'none'], 'Error! Missing REV or TIME argument\n'],
  [['kv', 'restore', 'none', 'soon'], /^Error! Did not restore none: .*Invalid restore "soon"/],
  [['kv', 'get', '-at=1h', '-revision=1', 'none'], 'Cannot specify both -at and -revision!\n'],
])('%j fails', async (argv, message) => {
  const { code, stderr } = await agent.run(...argv);
  expect([code, stderr]).toEqual([1, typeof message === 'string' ? message : expect.stringMatching(message)]);
});
