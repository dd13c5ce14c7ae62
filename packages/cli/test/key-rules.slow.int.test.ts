import { writeFileSync } from 'node:fs';
import { eventually } from '@tribune/testkit';
import { CliAgent } from './cli-agent';

const SECRET = '11111111-2222-3333-4444-555555555555';
const SECOND = '22222222-2222-3333-4444-555555555555';
const ACCESS = `acl { enabled = true default_policy = "deny" tokens { initial_management = "${SECRET}" } }`;

let agent;
beforeAll(async () => {
  agent = await CliAgent.start(
    `${ACCESS}\nkv_replication { source = "dc2" prefix = "both/" both_ways = true }`,
    SECRET,
  );
  await agent.run('acl', 'token', 'create', '-policy-name=global-management', `-secret=${SECOND}`);
});
afterEach(async () => {
  for (const name of ['shop', 'number', 'typo'])
    await agent.run('config', 'delete', '-kind=key-rules', `-name=${name}`);
});
afterAll(() => agent.stop());

function fileWith(content) {
  const path = agent.path('input.json');
  writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
  return path;
}
const writeRule = (Name, rule) => agent.run('config', 'write', fileWith({ Kind: 'key-rules', Name, ...rule }));
const needApproval = () => writeRule('shop', { Keys: 'shop/', NeedsApproval: true });
const needNumbers = () => writeRule('number', { Keys: 'number/', Schema: { type: 'number' } });
const valueOf = async (key) => (await agent.run('kv', 'get', key)).stdout.trim();

test('an undo under an approval rule becomes a proposal', async () => {
  for (const value of ['5', '6']) await agent.run('kv', 'put', 'shop/pool', value);
  expect((await needApproval()).stderr).toBe('');
  const { code, stderr } = await agent.run('kv', 'restore', '-undo', 'shop/pool');
  expect([code, stderr]).toEqual([1, expect.stringContaining('proposed, and waits for a second token')]);
  expect(await valueOf('shop/pool')).toBe('6');
  expect((await agent.run('kv', 'approve', `-token=${SECOND}`, 'shop/pool')).stderr).toBe('');
  expect(await valueOf('shop/pool')).toBe('5');
});

test('a proposal shows its flags, and is withdrawn only by its own ID', async () => {
  await agent.run('kv', 'put', 'shop/flagged', '5');
  await needApproval();
  await agent.run('kv', 'propose', '-flags=99', 'shop/flagged', '5');
  expect((await agent.run('kv', 'changes', '-diff', 'shop/flagged')).stdout).toContain('Flags: 0 -> 99');
  const [{ ID }] = JSON.parse(await agent.get('/v1/key-changes?prefix=shop/flagged'));
  expect((await agent.run('kv', 'withdraw', '-id=1', 'shop/flagged')).stderr).toContain('no longer the one');
  expect((await agent.run('kv', 'withdraw', `-id=${ID}`, 'shop/flagged')).code).toBe(0);
});

test('an undo that breaks a schema names the rule', async () => {
  for (const value of ['text', '1']) await agent.run('kv', 'put', 'number/a', value);
  await needNumbers();
  expect((await agent.run('kv', 'restore', '-undo', 'number/a')).stderr).toContain('breaks the rule "number"');
});

test('a folder key needs no value below a schema', async () => {
  await needNumbers();
  expect((await agent.run('kv', 'put', 'number/sub/')).code).toBe(0);
  expect((await agent.run('kv', 'put', 'number/sub/', 'text')).code).toBe(1);
});

test.each(['shop', '/shop/', 'shop/*'])('a rule for %s gets a warning', async (Keys) => {
  const { code, stderr } = await writeRule('typo', { Keys, NeedsApproval: true });
  expect([code, stderr]).toEqual([0, expect.stringMatching(/applies to no key.*write "shop\/"/)]);
});

describe('kv import', () => {
  const entriesIn = (folder, valueAt = String) =>
    Array.from({ length: 200 }, (_, at) => ({ key: `${folder}/k${at}`, flags: at, value: btoa(valueAt(at)) }));

  it('writes many keys in few transactions', async () => {
    const { code, stdout } = await agent.run('kv', 'import', `@${fileWith(entriesIn('many'))}`);
    expect([code, stdout.trim().split('\n').length]).toEqual([0, 200]);
    const stored = JSON.parse(await agent.get('/v1/kv/many/?recurse'));
    expect(
      stored.filter(({ Key, Flags, Value }) => Key === `many/k${Flags}` && atob(Value) === `${Flags}`),
    ).toHaveLength(200);
    expect(new Set(stored.map(({ ModifyIndex }) => ModifyIndex)).size).toBe(4);
  });

  it('stops at a refused key, and tells what is left', async () => {
    await needNumbers();
    const entries = entriesIn('number', (at) => (at === 70 ? 'text' : '1'));
    const { code, stderr } = await agent.run('kv', 'import', `@${fileWith(entries)}`);
    expect([code, stderr]).toEqual([1, expect.stringMatching(/key number\/k70: .*breaks the rule[^]*70 of 200 keys/)]);
    expect([await valueOf('number/k69'), await valueOf('number/k71')]).toEqual(['1', '']);
  });

  it('writes nothing in a dry run', async () => {
    const { stdout } = await agent.run('kv', 'import', '-dry-run', `@${fileWith(entriesIn('dry'))}`);
    expect([stdout.split('\n')[0], await valueOf('dry/k0')]).toEqual(['Would import: dry/k0', '']);
  });

  it('names the line of a syntax error', async () => {
    const { stderr } = await agent.run('kv', 'import', `@${fileWith('[\n{"key": "a"},\n]\n')}`);
    expect(stderr).toMatch(/input\.json, line 3/);
  });
});

describe('proposals and canary values', () => {
  const stepsOf = async (key, token = SECRET) => {
    const { stdout } = await agent.run('events', `-token=${token}`, `-subject=key/${key}`, '-format=json');
    const events = stdout
      .split('\n')
      .filter(Boolean)
      .map((line) => JSON.parse(line));
    return events.map(({ Action, Author, Message }) => [Action, Author.Description, Message]);
  };

  it('are in the events and the history, with author and reason', async () => {
    await needApproval();
    const ROOT = 'Initial Management Token';
    const CAROL = '33333333-2222-3333-4444-555555555555';
    await agent.run(
      'acl',
      'token',
      'create',
      '-policy-name=global-management',
      '-description=Carol',
      `-secret=${CAROL}`,
    );
    await agent.run('kv', 'propose', `-token=${CAROL}`, '-message=too many', 'shop/size', '60');
    await agent.run('kv', 'withdraw', `-token=${CAROL}`, '-message=a typo', 'shop/size');
    await agent.run('kv', 'propose', `-token=${CAROL}`, '-message=more', 'shop/size', '6');
    const [{ ID }] = JSON.parse(await agent.get('/v1/key-changes?prefix=shop/size'));
    await agent.run('kv', 'approve', `-id=${ID}`, 'shop/size');
    expect(await stepsOf('shop/size')).toEqual([
      ['proposed', 'Carol', 'too many'],
      ['proposal withdrawn', 'Carol', 'a typo'],
      ['proposed', 'Carol', 'more'],
      ['created', ROOT, 'more'],
      ['proposal approved', ROOT, ''],
    ]);
    expect((await agent.run('kv', 'history', 'shop/size')).stdout).toMatch(/created[^]*withdrawn +- +Carol +a typo/);
    expect(JSON.parse((await agent.run('kv', 'history', '-format=json', 'shop/size')).stdout)).toHaveLength(1);
    expect(await stepsOf('shop/size', 'anonymous')).toEqual([]);
  });

  it('leave a trace of an automatic rollback, which an undo passes over and a purge erases', async () => {
    for (const value of ['1', '2']) await agent.run('kv', 'put', 'trial', value);
    const { stderr } = await agent.run('kv', 'propose', '-first=node=here', '-for=1s', 'trial', '3');
    expect([stderr, await agent.get('/v1/key-change/nodes/nothing')]).toEqual([
      '1 node matches.\n',
      expect.stringMatching(/^\[\]/),
    ]);
    await eventually(async () => (await stepsOf('trial')).length === 4);
    expect((await stepsOf('trial')).slice(2).map(([action, , message]) => [action, message])).toEqual([
      ['canary started for node=here', ''],
      ['canary rolled back', 'nobody has released it in time'],
    ]);
    await agent.run('kv', 'restore', '-undo', 'trial');
    expect(await valueOf('trial')).toBe('1');
    await eventually(async () => (await stepsOf('trial')).length === 6);
    expect((await agent.run('kv', 'purge', 'trial')).stderr).toBe('');
    expect(await stepsOf('trial')).toEqual([]);
  });

  it('warn of a selector and a service that match nothing', async () => {
    await agent.run('kv', 'put', 'typo', '1');
    const flags = ['-first=rnig=canary', '-first=token=nosuch', '-service=nosuch'];
    const { stdout, stderr } = await agent.run('kv', 'propose', ...flags, 'typo', '2');
    expect(stdout).not.toContain('have the value');
    expect(stderr).toMatch(/"rnig=canary" matches no node.*\n.*matches no token.*\n.*"nosuch" has no instance/);
  });
});

test('a proposal for a key that is replicated both ways warns that its approval counts only here', async () => {
  await writeRule('both', { Keys: 'both/', NeedsApproval: true });
  const warning = /WARNING: This key is replicated with dc2/;
  expect((await agent.run('kv', 'propose', 'both/a', '8')).stderr).toMatch(warning);
  expect((await agent.run('kv', 'approve', `-token=${SECOND}`, 'both/a')).stderr).toMatch(warning);
});

test('tokens cannot be listed as unused for less than the hour to which uses are known', async () => {
  const { code, stderr } = await agent.run('acl', 'token', 'list', '-unused-for=30s');
  expect([code, stderr]).toEqual([1, expect.stringContaining('at least 1h')]);
});
