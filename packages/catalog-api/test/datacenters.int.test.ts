import { jsonOf, textOf } from './harness/ask';
import { FederatedDatacenter } from './harness/federated-datacenter';

/** Two datacenters; dc1 knows the server of dc2 from the WAN pool. */
describe('a request to another datacenter', () => {
  let far: FederatedDatacenter;
  let near: FederatedDatacenter;
  const ask: FederatedDatacenter['ask'] = (line, body) => near.ask(line, body);
  const askFar: FederatedDatacenter['ask'] = (line, body) => far.ask(line, body);

  beforeAll(async () => {
    far = await new FederatedDatacenter('dc2').start();
    near = new FederatedDatacenter('dc1');
    near.knows(far);
    await near.start();
  });
  beforeEach(() => askFar('PUT /v1/kv/there', 'far away'));
  afterAll(async () => {
    await near.stop();
    await far.stop();
  });

  it.each(['dc', 'datacenter'])('is answered by it (?%s=)', async (parameter) => {
    expect(textOf(await ask(`GET /v1/kv/there?raw&${parameter}=dc2`))).toBe('far away');
    expect((await ask('GET /v1/kv/there')).status).toBe(404);
  });

  it('writes there, also if only the body names it', async () => {
    expect(textOf(await ask('PUT /v1/kv/written?dc=dc2', 'x'))).toMatch(/^true/);
    const registration = { Datacenter: 'dc2', Node: 'web-1', Address: '10.2.0.1' };
    expect((await ask('PUT /v1/catalog/register', registration)).status).toBe(200);
    expect(jsonOf<{ Node: string }[]>(await askFar('GET /v1/catalog/nodes')).map(({ Node }) => Node)).toContain(
      'web-1',
    );
    expect(textOf(await askFar('GET /v1/kv/written?raw'))).toBe('x');
  });

  it('blocks until something changes there', async () => {
    const index = (await ask('GET /v1/kv/there?dc=dc2')).headers['x-consul-index'];
    const waiting = ask(`GET /v1/kv/there?raw&dc=dc2&index=${index}&wait=30s`);
    await askFar('PUT /v1/kv/there', 'changed');
    expect(textOf(await waiting)).toBe('changed');
  });

  it('is answered with WAN addresses if the asked agent translates them', async () => {
    const TaggedAddresses = { lan: '10.2.0.2', wan: '192.0.2.2' };
    await askFar('PUT /v1/catalog/register', { Node: 'web-2', Address: '10.2.0.2', TaggedAddresses });
    const translating = new FederatedDatacenter('dc1', { api: { translatesWanAddresses: true } });
    translating.knows(far);
    await translating.start();
    const addressFrom = async (one: FederatedDatacenter, path: string): Promise<string | undefined> => {
      const nodes = jsonOf<{ Node: string; Address: string }[]>(await one.ask(path));
      return nodes.find(({ Node }) => Node === 'web-2')?.Address;
    };
    expect(await addressFrom(translating, 'GET /v1/catalog/nodes?dc=dc2')).toBe('192.0.2.2');
    expect(await addressFrom(near, 'GET /v1/catalog/nodes?dc=dc2')).toBe('10.2.0.2');
    expect(await addressFrom(far, 'GET /v1/catalog/nodes')).toBe('10.2.0.2');
    await translating.stop();
  });

  it('for an unknown one is refused as by Consul', async () => {
    const answer = await ask('GET /v1/kv/there?dc=dc9');
    expect([answer.status, textOf(answer)]).toEqual([500, 'No path to datacenter']);
  });

  it('keeps the namespace of its header when the body names the datacenter', async () => {
    for (const one of [near, far]) await one.ask('PUT /v1/operator/tenancy', { Enabled: true });
    const registration = { Datacenter: 'dc2', Node: 'web-3', Address: '10.2.0.3', Service: { Service: 'team' } };
    await near.ask('PUT /v1/catalog/register', registration, '', { 'X-Consul-Namespace': 'a' });
    expect(jsonOf(await askFar('GET /v1/catalog/services?ns=a'))).toEqual({ team: [] });
  });
});
