import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { age } from '@tribune/snapshots/encryption/age';
import { CliAgent } from './cli-agent';

let agent: CliAgent;
let secret: string;
let recipient: string;
const path = (name: string): string => agent.path(name);
const file = (name: string, content: string | Uint8Array): string => (writeFileSync(path(name), content), path(name));
const snapshot = (...words: string[]) => agent.run('snapshot', ...words);
const value = (): Promise<string> => agent.get('/v1/kv/color?raw');

beforeAll(async () => {
  agent = await CliAgent.start();
  secret = await age().generateIdentity();
  recipient = await age().identityToRecipient(secret);
  file('key.txt', `\uFEFF# public key: ${recipient}\r\n${secret}\r\n`);
  file('other.txt', await age().generateIdentity());
  file('recipients.txt', `${recipient}\n`);
  // The snapshot has several chunks of the format.
  await agent.put('/v1/kv/large', randomBytes(200_000).toString('base64'));
  await agent.put('/v1/kv/color', 'saved');
  await snapshot('save', `-recipient=${recipient}`, path('saved.snap'));
});
afterAll(() => agent.stop());

test('the example of the guide saves, inspects and restores', async () => {
  const guide = readFileSync(join(__dirname, '../../../docs/guides/backup.md'), 'utf8');
  const [save, ...others] = /## Encrypt snapshots.*?```sh\n(.*?)\n```/s.exec(guide)![1]!.split('\n');
  const run = (line: string) =>
    agent.run(
      ...line
        .split(/ +#/)[0]!
        .replace(/\w+\.(txt|snap)/g, path)
        .split(' ')
        .slice(1),
    );
  await agent.put('/v1/kv/color', 'blue');
  expect(await run(save!)).toMatchObject({ code: 0, stderr: '' });
  expect(readFileSync(path('backup.snap'), 'latin1')).toMatch(/^age-encryption.org\/v1\n/);
  await agent.put('/v1/kv/color', 'red');
  for (const line of others) expect(await run(line)).toMatchObject({ code: 0, stderr: '' });
  expect(await value()).toBe('blue');
  const keys = [`-identity=${path('other.txt')}`, `-identity=${path('key.txt')}`];
  expect((await snapshot('decode', ...keys, path('backup.snap'))).stdout).toContain('"Key":"color"');
});

test('a missing or wrong key and a damaged file are named, and change nothing', async () => {
  const saved = path('saved.snap');
  const bytes = readFileSync(saved);
  const key = `-identity=${path('key.txt')}`;
  const flipped = bytes.map((byte, at) => (at === bytes.length - 100 ? byte ^ 1 : byte));
  const cases: [string[], string][] = [
    [[saved], 'the snapshot is encrypted: name its private key with -identity=FILE'],
    [[`-identity=${path('other.txt')}`, saved], 'encrypted to other keys than those of -identity'],
    [[`-identity=${path('recipients.txt')}`, saved], 'recipients.txt:1: this is a public key'],
    [[`-identity=${file('cut.txt', secret.slice(0, -1))}`, saved], 'cut.txt:1: this is not a valid key'],
    [[`-identity=${file('wide.txt', Buffer.from(`\uFEFF${secret}`, 'utf16le'))}`, saved], 'the text is not UTF-8'],
    [[`-identity=${path('none.txt')}`, saved], 'none.txt: no such file or directory'],
    [[key, file('cut.snap', bytes.subarray(0, -100))], 'damaged or incomplete'],
    [[key, file('head.snap', bytes.subarray(0, 40))], 'damaged or incomplete'],
    [[key, file('flipped.snap', flipped)], 'damaged or incomplete'],
    [[key, file('text.snap', age().armor.encode(bytes))], 'encrypted as text'],
  ];
  await agent.put('/v1/kv/color', 'kept');
  for (const [words, reason] of cases)
    for (const command of ['restore', 'inspect']) {
      const outcome = await snapshot(command, ...words);
      expect(outcome).toEqual({ code: 1, stdout: '', stderr: expect.stringContaining(reason) as string });
      expect(outcome.stderr).not.toContain(secret.slice(20, 40));
    }
  const response = await fetch(`http://${agent.address}/v1/snapshot`, { method: 'PUT', body: bytes });
  expect(await response.text()).toContain('it is encrypted: use "tribune snapshot restore -identity=FILE"');
  expect(await value()).toBe('kept');
});

test('a mistake in the recipients saves nothing, rather than plain text', async () => {
  const directory = path('never');
  mkdirSync(directory);
  const configured = (block: object): string =>
    `-config-file=${file('mistake.json', JSON.stringify({ snapshot_agent: block }))}`;
  const typo = recipient.slice(0, -1) + (recipient.endsWith('q') ? 'p' : 'q');
  const refuses = async (words: string[], reason: string): Promise<void> => {
    const outcome = await snapshot(...words);
    expect(outcome).toMatchObject({ code: 1, stderr: expect.stringContaining(reason) as string });
    expect(outcome.stderr).not.toContain(secret);
  };
  const target = join(directory, 'a.snap');
  await refuses(['save', '-recipient=', target], 'is not a valid public key');
  await refuses(['save', `-recipient=${typo}`, target], 'is not a valid public key');
  await refuses(['save', `-recipients-file=${path('key.txt')}`, target], 'key.txt:2: this is a private key');
  await refuses(['save', `-recipients-file=${file('empty.txt', '# none\n')}`, target], 'empty.txt has no key');
  await refuses(['save', `-recipient=${recipient}`, '/no/such/a.snap'], 'Error writing unverified snapshot file');
  const once = ['agent', '-interval=0', `-local-path=${directory}`];
  await refuses([...once, configured({ encrypton: { recipients: [recipient] } })], 'mean encryption.recipients?');
  await refuses([...once, configured({ snapshot: { keys: [recipient] } })], 'unknown key');
  await refuses([...once, configured({ encryption: { recipients: [] } })], 'expected a list of public keys');
  await refuses([...once, configured({ encryption: { recipients: [secret] } })], 'expected a list of public keys');
  await refuses([...once, configured({ encryption: { recipients: [typo] } })], 'is not a valid public key');
  expect(readdirSync(directory)).toEqual([]);
});

test('the schedule keeps the snapshots of a lost cluster without the private key', async () => {
  const directory = path('scheduled');
  mkdirSync(directory);
  const lost = 'consul-1000000000000000000.snap';
  const encrypter = new (age().Encrypter)();
  const label = Buffer.from(JSON.stringify({ index: 9, servers: ['lost-one'] }));
  encrypter.addRecipient(recipient);
  encrypter.addRecipient({ wrapFileKey: () => [new (age().Stanza)(['tribune-snapshot'], label)] });
  await snapshot('save', path('plain.snap'));
  writeFileSync(join(directory, lost), await encrypter.encrypt(readFileSync(path('plain.snap'))));
  const recipients = [await age().identityToRecipient(readFileSync(path('other.txt'), 'utf8')), recipient];
  const settings = { encryption: { recipients }, snapshot: { retain: 1 }, local_storage: { path: directory } };
  const config = file('schedule.json', JSON.stringify({ snapshot_agent: settings }));
  for (const color of ['first', 'second']) {
    await agent.put('/v1/kv/color', color);
    expect(await snapshot('agent', '-interval=0', `-config-file=${config}`)).toMatchObject({ code: 0, stderr: '' });
  }
  expect(readdirSync(directory)).toEqual([lost, expect.any(String)]);
  const key = `-identity=${path('key.txt')}`;
  expect(await snapshot('list', key, directory)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('lost-one'),
  });
  expect(await snapshot('list', directory)).toMatchObject({ code: 1, stderr: expect.stringContaining('-identity') });
  await agent.put('/v1/kv/color', 'later');
  expect(await snapshot('restore', directory)).toMatchObject({ code: 1, stderr: expect.stringContaining('-identity') });
  expect(await snapshot('restore', key, directory)).toMatchObject({ code: 0 });
  expect(await value()).toBe('second');
});

const withAge = spawnSync('age', ['--version']).status === 0 ? test : test.skip;

withAge('the program age opens a snapshot, and Tribune opens what age has encrypted', async () => {
  const key = file('bare.txt', secret);
  execFileSync('age', ['-d', '-i', key, '-o', path('opened.snap'), path('saved.snap')]);
  expect(await snapshot('inspect', path('opened.snap'))).toMatchObject({ code: 0 });
  execFileSync('age', ['-r', recipient, '-o', path('closed.snap'), path('opened.snap')]);
  expect(await snapshot('restore', `-identity=${key}`, path('closed.snap'))).toMatchObject({ code: 0 });
  expect(await value()).toBe('saved');
});
