import { X509Certificate } from 'node:crypto';
import { ApiError } from '@tribune/protocol';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, indexOf, jsonOf, textOf, type Ask } from './harness/ask';

const LEAF = 'GET /v1/agent/connect/ca/leaf/web';
const AUTHORIZE = 'POST /v1/agent/connect/authorize';
const identity = (service: string) =>
  `spiffe://11111111-2222-3333-4444-555555555555.consul/ns/default/dc/dc1/svc/${service}`;

describe('certificates of services', () => {
  let harness: Harness;
  let ask: Ask;
  beforeEach(async () => {
    harness = await startHarness({ connect: true });
    await harness.authority.rotate();
    ask = asking(harness);
  });
  afterEach(() => harness.stop());

  test('come with their key, and stay the same until they must be renewed', async () => {
    const answer = await ask(LEAF);
    const leaf = jsonOf<Record<string, string>>(answer);
    expect(leaf).toMatchObject({ Service: 'web', ServiceURI: identity('web'), ModifyIndex: indexOf(answer) });
    expect(new X509Certificate(leaf['CertPEM']!).subjectAltName).toBe(`URI:${identity('web')}`);
    expect(leaf['PrivateKeyPEM']).toMatch(/^-----BEGIN EC PRIVATE KEY-----/);
    expect(jsonOf(await ask(LEAF))).toEqual(leaf);
    const waited = await ask(`${LEAF}?index=${indexOf(answer)}&wait=50ms`);
    expect(jsonOf(waited)).toEqual(leaf);
    await harness.authority.rotate();
    expect(jsonOf(await ask(LEAF))).not.toEqual(leaf);
  });

  test('are refused with the reason of the servers', async () => {
    expect((await ask('GET /v1/agent/connect/ca/leaf/')).status).toBe(500);
    const refused = async (code: ApiError['code']) => {
      harness.authority.refusal = new ApiError({ code } as ConstructorParameters<typeof ApiError>[0], 'because');
      const answer = await ask(LEAF);
      return [answer.status, textOf(answer)];
    };
    expect(await refused('RESOURCE_EXHAUSTED')).toEqual([429, 'because']);
    expect(await refused('PERMISSION_DENIED')).toEqual([403, 'because']);
    expect(await refused('FAILED_PRECONDITION')).toEqual([500, 'because']);
  });
});

describe('the configuration of the certificate authority', () => {
  const PATH = '/v1/connect/ca/configuration';
  let harness: Harness;
  let ask: Ask;
  beforeEach(async () => {
    harness = await startHarness({ connect: true });
    ask = asking(harness);
  });
  afterEach(() => harness.stop());

  test('can be read, changed and written, as clients do', async () => {
    const shown = jsonOf<{ Config: object; State: unknown; ModifyIndex: number }>(await ask(`GET ${PATH}`));
    expect(shown).toMatchObject({ Provider: 'consul', Config: { LeafCertTTL: '72h' }, State: null });
    // Go's clients write durations in nanoseconds.
    const Config = { ...shown.Config, RootCertTTL: 346896000000000000, test_state: { foo: 'bar', not: 1 } };
    expect((await ask(`PUT ${PATH}`, { ...shown, Config, force_without_cross_signing: true })).status).toBe(200);
    const changed = jsonOf<{ State: object }>(await ask(`GET ${PATH}`));
    expect(changed).toMatchObject({ Config, State: { foo: 'bar' }, ForceWithoutCrossSigning: true });
    expect((await ask(`PUT ${PATH}`, changed)).status).toBe(200);
    const answer = await ask(`PUT ${PATH}`, { ...changed, State: { foo: 'other' } });
    expect([answer.status, textOf(answer)]).toEqual([
      400,
      'Provider State is read-only. It must be omitted or identical to the current value',
    ]);
  });

  test('is refused with the reason of the servers', async () => {
    const unknown = await ask(`PUT ${PATH}`, { Provider: 'consul', Frob: 1 });
    expect([unknown.status, textOf(unknown)]).toEqual([400, 'Request decode failed: json: unknown field "Frob"']);
    harness.authority.refusal = new ApiError({ code: 'FAILED_PRECONDITION' }, 'because');
    const answer = await ask(`PUT ${PATH}`, { Provider: 'consul' });
    expect([answer.status, textOf(answer)]).toEqual([500, 'because']);
  });
});

describe('authorization of connections', () => {
  let harness: Harness;
  let ask: Ask;
  const authorize = async (source: string, Target: string) =>
    jsonOf(await ask(AUTHORIZE, { Target, ClientCertURI: identity(source), ClientCertSerial: '01' }));
  beforeAll(async () => {
    harness = await startHarness({ connect: true, defaultIntentionPolicy: 'deny' });
    ask = asking(harness);
    const entry = (Name: string, Sources: readonly object[]) =>
      ask('PUT /v1/config', { Kind: 'service-intentions', Name, Sources });
    await ask('PUT /v1/config', { Kind: 'service-defaults', Name: 'api', Protocol: 'http' });
    const Permissions = [{ Action: 'allow', HTTP: { PathPrefix: '/' } }];
    expect((await entry('db', [{ Name: 'web', Action: 'allow' }])).status).toBe(200);
    expect((await entry('api', [{ Name: 'web', Permissions }])).status).toBe(200);
    expect((await entry('*', [{ Name: 'bad', Action: 'deny' }])).status).toBe(200);
  });
  afterAll(() => harness.stop());

  test.each([
    ['web', 'db', true, 'Matched L4 intention: default/web => default/db (Precedence: 9, Action: ALLOW)'],
    ['bad', 'db', false, 'Matched L4 intention: default/bad => default/* (Precedence: 6, Action: DENY)'],
    ['web', 'api', false, 'Matched L7 intention: default/web => default/api (Precedence: 9, Permissions: 1)'],
    ['web', 'cache', false, 'Default intention policy'],
  ])('of %s to %s: %s. %s', async (source, destination, Authorized, Reason) => {
    expect(await authorize(source, destination)).toEqual({ Authorized, Reason });
    const check = await ask(`GET /v1/connect/intentions/check?source=${source}&destination=${destination}`);
    expect(jsonOf(check)).toEqual({ Allowed: Authorized });
  });

  test.each([
    [{ ClientCertURI: identity('web') }, 'Target service must be specified'],
    [{ Target: 'db', ClientCertURI: 'x' }, 'ClientCertURI not a valid Connect identifier'],
    [
      { Target: 'db', ClientCertURI: 'spiffe://1.consul/agent/server/dc/dc1' },
      'ClientCertURI not a valid Service identifier',
    ],
  ])('refuses %j', async (body, sentence) => {
    const answer = await ask(AUTHORIZE, body);
    expect([answer.status, textOf(answer)]).toEqual([400, sentence]);
  });
});
