import { UNLIMITED_GRANT } from '@tribune/acl';
import { KEY_PROPOSAL, KEY_RULES, STAGED_KEY } from '@tribune/model';
import { decodeOutcome, encodeCommand, StateMachine, type Command, type KvOperation } from '@tribune/state-store';
import { qualify, tenant } from '@tribune/tenancy';
import { ORIGIN } from '../../testing/test-server';
import { Write } from '../admission/write';
import { KeyRulesCheck } from './key-rules';

const machine = new StateMachine();
/** The token is the accessor. */
const access = { isEnabled: true, grantOf: (accessor: string) => ({ ...UNLIMITED_GRANT, accessor }) };
const rules = new KeyRulesCheck(machine.view, access);
afterAll(() => rules.stop());

const apply = (command: Command): void => void machine.apply(machine.revision + 1, encodeCommand(command));
const ruleOf = (Name: string, Keys: string, Schema: object): Command => ({
  type: 'entry-set',
  kind: KEY_RULES,
  name: Name,
  value: JSON.stringify({ Kind: KEY_RULES, Name, Keys, Schema }),
});
const setTo = (key: string, value: string): KvOperation => ({ verb: 'set', key, value: Buffer.from(value), flags: 0n });
/** As in admission, a write is judged again after each wait. */
async function refusalOf(command: Command, token = 'ann') {
  const write = new Write(encodeCommand(command), { token, origin: { ...ORIGIN, address: '10.0.0.1' } }, 'process');
  for (;;) {
    const finding = rules.refusalOfRule(write) ?? rules.refusalOf(write);
    const verdict = await finding;
    if (typeof verdict === 'object') return verdict;
    if (!finding) return undefined;
  }
}
const reasonFor = async (key: string, value: string): Promise<string | undefined> => {
  const refusal = await refusalOf({ type: 'kv', operation: setTo(key, value) });
  return refusal?.kind === 'refused' ? refusal.reason : undefined;
};

const PORT = { type: 'object', properties: { port: { type: 'integer' } }, additionalProperties: false };

beforeEach(() => apply(ruleOf('shop', 'shop/', PORT)));

test('a rule with a schema is accepted', async () => {
  expect(await refusalOf(ruleOf('new', 'new/', PORT))).toBeUndefined();
});

test.each([
  ['shop/db', '{"port":1}', undefined],
  ['other', 'anything', undefined],
  ['shop/db', '{"port":"1"}', '/port must be integer'],
  ['shop/db', '{"prot":1}', 'it must NOT have additional properties: "prot"'],
  ['shop/db', '{"port":1', /^it must be object \(it is not JSON: .+\)$/],
])('%s = %s: %s', async (key, value, problem) => {
  const reason = await reasonFor(key, value);
  const start = `the value of "${key}" breaks the rule "shop": `;
  if (problem === undefined) expect(reason).toBeUndefined();
  else
    expect(reason?.slice(start.length)).toEqual(typeof problem === 'string' ? problem : expect.stringMatching(problem));
});

test('a transaction tells which operation breaks a rule', async () => {
  const operations = [setTo('other', 'x'), setTo('shop/db', '[]')].map(
    (operation) => ({ kind: 'kv', operation }) as const,
  );
  const refusal = await refusalOf({ type: 'txn', operations });
  const outcome = refusal?.kind === 'applied' ? decodeOutcome(refusal.outcome) : undefined;
  expect(outcome).toMatchObject({
    kind: 'txn',
    errors: [{ opIndex: 1, what: expect.stringContaining('must be object') }],
  });
});

test('a reason does not grow with the schema', async () => {
  apply(ruleOf('zones', 'zone', { enum: Array.from({ length: 1_000 }, (_, at) => `zone-${at}`) }));
  expect(await reasonFor('zone', '1')).toMatch(/allowed values: "zone-0", .{400,500}…$/);
});

test('a rule holds for the keys of its own tenant only', async () => {
  const inTeam = (name: string): string => qualify(tenant('', 'team'), name);
  const value = JSON.stringify({ Name: 'own', Keys: 'own/', NeedsApproval: true });
  apply({ type: 'entry-set', kind: KEY_RULES, name: inTeam('own'), value });
  for (const key of [inTeam('own/db'), 'other']) apply({ type: 'kv', operation: setTo(key, 'old') });
  const isRefused = async (operation: KvOperation) => (await refusalOf({ type: 'kv', operation })) !== undefined;
  const writes = [inTeam('own/db'), 'own/db', inTeam('shop/db')].map((key) => setTo(key, 'new'));
  const deletions = [inTeam(''), ''].map((key) => ({ verb: 'delete-tree', key }) as const);
  expect(await Promise.all([...writes, ...deletions].map(isRefused))).toEqual([true, false, false, true, false]);
});

test('a schema that cannot be used is refused', async () => {
  expect(await refusalOf(ruleOf('bad', 'bad/', { type: 'objekt' }))).toMatchObject({
    reason: expect.stringContaining('the schema cannot be used'),
    invalid: true,
  });
});

test('no pattern and no value holds the server up', async () => {
  apply(ruleOf('slow', 'slow', { type: 'string', pattern: '^(a+)+$' }));
  expect(await reasonFor('slow', `${'a'.repeat(50_000)}!`)).toContain('must match pattern');
  // Each level doubles the work.
  const inner = { items: { $ref: '#/$defs/list' } };
  apply(ruleOf('deep', 'deep', { $ref: '#/$defs/list', $defs: { list: { allOf: [inner, inner] } } }));
  // The second on a machine that gives the thread no time.
  const ends = /takes more than 3 s|is too busy/;
  expect(await reasonFor('deep', '['.repeat(60) + ']'.repeat(60))).toMatch(ends);
  expect(await reasonFor('slow', 'a')).toBeUndefined();
});

const approved = { Kind: KEY_RULES, Name: 'two', Keys: 'two/', NeedsApproval: true };
const proposalOf = (key: string, value: string, Author: string): Extract<Command, { type: 'entry-set' }> => {
  const Value = Buffer.from(value).toString('base64');
  const Base = machine.view.tables.kv.get(key)?.modifyIndex ?? 0;
  const change = { Value, Flags: '0', Base, Author, Person: Author, Reason: '', AtMs: 1 };
  return { type: 'entry-set', kind: KEY_PROPOSAL, name: key, value: JSON.stringify(change) };
};
const putBy = async (token: string, operation: KvOperation): Promise<string | undefined> => {
  const refusal = await refusalOf({ type: 'kv', operation }, token);
  return refusal?.kind === 'refused' ? refusal.reason : undefined;
};

/** The rule is removed after each test, since it would refuse the deletion of all keys in others. */
function needApproval(): void {
  apply({ type: 'entry-set', kind: KEY_RULES, name: 'two', value: JSON.stringify(approved) });
}
afterEach(() => {
  apply({ type: 'entry-delete', kind: KEY_RULES, name: 'two' });
  apply({ type: 'entry-delete', kind: KEY_PROPOSAL, name: 'two/a' });
  apply({ type: 'kv', operation: { verb: 'delete', key: 'two/a' } });
});

test('where a second person approves, nobody writes what he has proposed himself', async () => {
  needApproval();
  expect(await putBy('bob', setTo('two/a', '1'))).toContain('propose the new value');
  const proposal = proposalOf('two/a', '1', 'ann');
  expect(await refusalOf(proposal, 'bob')).toMatchObject({ reason: 'a proposal belongs to the token that makes it' });
  expect(await refusalOf(proposal, 'ann')).toBeUndefined();
  apply(proposal);
  expect(await putBy('ann', setTo('two/a', '1'))).toContain('a second token has to approve it');
  expect(await putBy('bob', setTo('two/a', '2'))).toContain('propose the new value');
  expect(await putBy('bob', setTo('two/a', '1'))).toBeUndefined();
  apply({ type: 'kv', operation: setTo('two/a', '1') });
  // It was a change of what there was before.
  expect(await putBy('bob', setTo('two/a', '3'))).toContain('propose the new value');
  expect(await putBy('bob', setTo('two/a', '1'))).toBeUndefined();
});

test('neither a tree nor a lock is a way around the second person', async () => {
  needApproval();
  apply({ type: 'kv', operation: setTo('two/a', '1') });
  expect(await putBy('bob', { verb: 'delete-tree', key: 'tw' })).toContain('propose the new value');
  expect(await putBy('bob', { verb: 'delete', key: 'two/a' })).toContain('propose the new value');
  const lock = { ...setTo('two/a', '1'), verb: 'lock', session: 's' } as KvOperation;
  expect(await putBy('bob', lock)).toContain('cannot be locked');
});

test('a value for some clients needs the second person, too', async () => {
  needApproval();
  apply({ type: 'kv', operation: setTo('two/a', '1') });
  const proposal = proposalOf('two/a', '5', 'ann');
  const staged = (ApprovedBy: string): Command => ({
    ...proposal,
    kind: STAGED_KEY,
    value: JSON.stringify({ ...(JSON.parse(proposal.value) as object), ApprovedBy }),
  });
  expect(await refusalOf(staged('bob'), 'bob')).toMatchObject({
    reason: expect.stringContaining('nobody has proposed'),
  });
  apply(proposal);
  expect(await refusalOf(staged('ann'), 'ann')).toMatchObject({ reason: expect.stringContaining('a second token') });
  expect(await refusalOf(staged('bob'), 'bob')).toBeUndefined();
});
