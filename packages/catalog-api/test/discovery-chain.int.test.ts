import { CERTIFICATE_ROOT, VIRTUAL_ADDRESS_POOL } from '@tribune/model';
import { encodeCommand } from '@tribune/state-store';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';

let harness: Harness;
let ask: Ask;

beforeAll(async () => {
  harness = await startHarness({ connect: true });
  ask = asking(harness);
  const value = JSON.stringify({ clusterId: 'x', isActive: true });
  await harness.state.propose(encodeCommand({ type: 'entry-set', kind: CERTIFICATE_ROOT, name: 'root', value }));
});
afterAll(() => harness.stop());

test('a chain with overrides is never the answer to a request without them', async () => {
  const protocolOf = async (method: string, body?: object): Promise<string> =>
    jsonOf<{ Chain: { Protocol: string } }>(await ask(`${method} /v1/discovery-chain/web`, body)).Chain.Protocol;
  for (let i = 0; i < 3; i++) expect(await protocolOf('POST', { OverrideProtocol: 'http2' })).toBe('http2');
  expect(await protocolOf('GET')).toBe('tcp');
});

describe('chosen virtual addresses', () => {
  const choose = async (Service: string, ...ManualVIPs: string[]): Promise<unknown> => {
    const answer = await ask('PUT /v1/internal/service-virtual-ip', { Service, ManualVIPs });
    return answer.status === 200 ? jsonOf(answer) : textOf(answer);
  };
  const addressesOf = async (service: string): Promise<unknown> =>
    jsonOf<{ Chain: { ManualVirtualIPs: unknown } }>(await ask(`GET /v1/discovery-chain/${service}`)).Chain
      .ManualVirtualIPs;
  const register = (Service: string) =>
    ask('PUT /v1/catalog/register', {
      Node: 'n',
      Address: '10.0.0.1',
      Service: { Service, Port: 80, Connect: { Native: true } },
    });

  beforeAll(async () => {
    await harness.state.propose(encodeCommand({ type: 'entry-set', ...VIRTUAL_ADDRESS_POOL, value: '0' }));
    await register('api');
    await register('db');
  });
  beforeEach(async () => {
    for (const service of ['api', 'db']) await choose(service);
  });

  test('belong to one service at a time, and are part of its chain', async () => {
    expect(await choose('api', '10.1.0.2', '10.1.0.1', '10.1.0.2')).toEqual({ Found: true, UnassignedFrom: null });
    expect(await addressesOf('api')).toEqual(['10.1.0.1', '10.1.0.2']);
    const UnassignedFrom = [{ ServiceName: { Name: 'api' }, Peer: '' }];
    expect(await choose('DB', '10.1.0.2', '::1')).toEqual({ Found: true, UnassignedFrom });
    expect([await addressesOf('api'), await addressesOf('db')]).toEqual([['10.1.0.1'], ['10.1.0.2', '::1']]);
    expect(await choose('unknown', '10.1.0.1')).toEqual({ Found: false, UnassignedFrom: null });
    expect(await addressesOf('api')).toEqual(['10.1.0.1']);
  });

  test('end with their service', async () => {
    await choose('api', '10.1.0.1');
    await ask('PUT /v1/catalog/deregister', { Node: 'n', ServiceID: 'api' });
    expect(await addressesOf('api')).toBeNull();
    await register('api');
    expect(await addressesOf('api')).toEqual([]);
    expect(await choose('db', '10.1.0.1')).toEqual({ Found: true, UnassignedFrom: null });
  });

  test('are at most eight, and valid', async () => {
    expect(await choose('db', '10.1.0.x')).toBe('"<nil>" is not a valid ip address');
    expect(await choose('db', ...Array.from({ length: 9 }, (_, index) => `10.1.0.${index}`))).toMatch(/more than 8/);
  });
});

describe('a regular expression that Envoy would reject', () => {
  const entries = (pattern: string) => [
    { Kind: 'service-router', Name: 'odd', Routes: [{ Match: { HTTP: { Header: [{ Name: 'a', Regex: pattern }] } } }] },
    {
      ...{ Kind: 'http-route', Name: 'odd', Parents: [{ Name: 'door' }], Meta: { Regex: '(' } },
      Rules: [{ Matches: [{ Path: { Match: 'regex', Value: pattern } }], Services: [{ Name: 'odd' }] }],
    },
    {
      ...{ Kind: 'service-intentions', Name: 'odd' },
      Sources: [{ Name: 'web', Permissions: [{ Action: 'allow', HTTP: { PathRegex: pattern } }] }],
    },
  ];
  beforeAll(() => ask('PUT /v1/config', { Kind: 'service-defaults', Name: 'odd', Protocol: 'http' }));

  test.each([0, 1, 2])('is refused in entry %i', async (at) => {
    expect(textOf(await ask('PUT /v1/config', entries('/(?!admin).*')[at]))).toContain('is not valid in RE2');
    expect((await ask('PUT /v1/config', entries('(?i)/a\\d+')[at])).status).toBe(200);
  });
});
