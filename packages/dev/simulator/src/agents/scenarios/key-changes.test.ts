import { generateKeyPairSync, sign } from 'node:crypto';
import { createToken, withCluster } from '../outside-jest';

const [FIRST, SECOND] = [1, 2].map((number) => `00000000-0000-4000-8000-0000000000c${number}`);
const RULES =
  'key_prefix "app/" { policy = "write" } service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }';
const LAYOUTS = ['combined', 'apart'] as const;

/** Returns a function that sends a request through a client agent. */
async function prepare(cluster) {
  await createToken(cluster, 'first', RULES, FIRST);
  await createToken(cluster, 'second', RULES, SECOND);
  for (const value of ['one', 'two']) await cluster.json(cluster.servers[0], 'PUT /kv/app/db', value);
  return (token, line, body?) => {
    const [method, path] = line.split(' ');
    return cluster.clients.http(cluster.clientAgents[0], { method, path, body, token });
  };
}

const needApproval = (cluster) =>
  cluster.json(cluster.servers[0], 'PUT /config', {
    Kind: 'key-rules',
    Name: 'app',
    Keys: 'app/',
    NeedsApproval: true,
  });
const reasonOf = ({ status, headers }) => [status, headers['x-tribune-error']];

test.each(LAYOUTS)('an undo never counts as an approval, and refusals have codes, with the layout %s', (layout) =>
  withCluster({ seed: 1, clientAgents: 1, layout }, async (cluster) => {
    const ask = await prepare(cluster);
    await needApproval(cluster);
    for (const token of [FIRST, FIRST, SECOND])
      expect(reasonOf(await ask(token, 'PUT /kv/app/db?undo=last'))).toEqual([409, 'proposed']);
    expect((await ask(FIRST, 'GET /kv/app/db?raw')).text).toBe('two');
    expect(JSON.parse((await ask(FIRST, 'GET /key-changes')).text)).toMatchObject([{ State: 'waiting' }]);
    expect(reasonOf(await ask(FIRST, 'DELETE /kv/app/?recurse&unchanged-since=999999'))).toEqual([
      400,
      'needs-approval',
    ]);
    expect((await ask(FIRST, 'DELETE /kv/?recurse&unchanged-since=0')).status).toBe(403);
    const set = (Key) => ({ KV: { Verb: 'set', Key } });
    expect(reasonOf(await ask(FIRST, 'PUT /txn', [set('app/a'), set('app/b')]))).toEqual([
      409,
      'needs-approval,needs-approval',
    ]);
    expect(reasonOf(await ask(FIRST, 'PUT /txn', [set('other')]))).toEqual([409, 'refused']);
    expect((await ask(SECOND, 'PUT /key-change/approve/app/db')).status).toBe(200);
    expect((await ask(FIRST, 'GET /kv/app/db?raw')).text).toBe('one');
  }),
);

test.each(LAYOUTS)('a bulk transaction writes many keys or none, with the layout %s', (layout) =>
  withCluster({ seed: 1, clientAgents: 1, layout }, async (cluster) => {
    const ask = await prepare(cluster);
    const keys = (length, Verb = 'cas') => Array.from({ length }, (_, at) => ({ KV: { Verb, Key: `app/${at}` } }));
    const bulk = (operations, token = FIRST) => ask(token, 'PUT /txn?bulk', operations);
    expect((await bulk(keys(1), '')).status).toBe(403);
    expect((await bulk(keys(1, 'delete-tree'))).status).toBe(400);
    expect((await bulk([])).status).toBe(200);
    expect((await bulk(keys(16_385))).status).toBe(413);
    expect(reasonOf(await bulk([...keys(200), { KV: { Verb: 'set', Key: 'other' } }]))).toEqual([409, 'refused']);
    // That is more than the leader returns results for.
    expect(JSON.parse((await bulk(keys(4_100))).text)).toEqual({ Results: [], Errors: null });
    expect(reasonOf(await bulk(keys(200)))).toEqual([409, Array(128).fill('changed').join()]);
  }),
);

test.each([
  ['${value.email}', 200],
  // Without a claim in their names, all tokens of the method are one person.
  ['', 400],
])('nobody approves their own proposal after a second login, with the name format "%s"', (TokenNameFormat, ofOther) =>
  withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
    const [server] = cluster.servers;
    const ask = await prepare(cluster);
    await needApproval(cluster);
    const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const Config = {
      JWTValidationPubKeys: [publicKey.export({ type: 'spki', format: 'pem' })],
      JWTSupportedAlgs: ['ES256'],
      ClaimMappings: { email: 'email' },
    };
    await cluster.json(server, 'PUT /acl/auth-method', { Name: 'sso', Type: 'jwt', Config, TokenNameFormat });
    await cluster.json(server, 'PUT /acl/binding-rule', { AuthMethod: 'sso', BindType: 'policy', BindName: 'first' });
    const login = async (email) => {
      const parts = [{ alg: 'ES256' }, { email, exp: 2 ** 32, nbf: 1, iat: 1 }];
      const signed = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
      const BearerToken = `${signed}.${sign('sha256', Buffer.from(signed), { key: privateKey, dsaEncoding: 'ieee-p1363' }).toString('base64url')}`;
      return (await cluster.json(server, 'POST /acl/login', { AuthMethod: 'sso', BearerToken })).SecretID;
    };
    const author = await login('a@example.com');
    expect((await ask(author, 'PUT /key-change/propose/app/db', 'three')).status).toBe(200);
    await ask(author, 'POST /acl/logout');
    const again = await login('a@example.com');
    for (const [line, body] of [['PUT /key-change/approve/app/db'], ['PUT /kv/app/db', 'three']])
      expect((await ask(again, line, body)).text).toContain('this one belongs to its author');
    expect((await ask(await login('b@example.com'), 'PUT /key-change/approve/app/db')).status).toBe(ofOther);
  }),
);

describe.each([
  ['its check', { Name: 'own', ServiceID: 'shop' }],
  ["its node's check", { Name: 'own' }],
])('a watched service has an instance that fails by %s', (_, check) => {
  test('the canary value goes back, but not for a failure from before the rollout, a drain or maintenance', () =>
    withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
      const [[server], [agent]] = [cluster.servers, cluster.clientAgents];
      const ask = await prepare(cluster);
      const register = (Node, Status) =>
        cluster.json(server, 'PUT /catalog/register', {
          ...{ Node, Address: '10.0.9.1', Service: { Service: 'shop' } },
          Check: { ...check, Status },
        });
      const read = async (query = '') => (await ask(FIRST, `GET /kv/app/db?raw${query}`)).text;
      await register('broken', 'critical');
      await register('healthy', 'passing');
      await ask(FIRST, `PUT /key-change/propose/app/db?first=node=${agent.name}&service=shop`, 'canary');
      await cluster.json(server, 'PUT /catalog/node/healthy', { Drain: true, Maintenance: true });
      await cluster.timeline.sleep(5_000);
      expect([await read(), await read('&stored')]).toEqual(['canary', 'two']);
      expect((await cluster.command(agent, 'kv export app/', FIRST)).printed).toContain(btoa('two'));
      await register('healthy', 'critical');
      await cluster.until('the rollback', async () => (await read()) === 'two', 5_000);
      expect(JSON.parse((await ask(FIRST, 'GET /key-changes')).text)).toMatchObject([
        { State: 'ended', Ended: '2 instances of shop fail, 1 did at the beginning' },
      ]);
    }));
});
