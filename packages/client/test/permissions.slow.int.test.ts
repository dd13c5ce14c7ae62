import { Tribune } from '../src';
import { firstOf, SERVERS, useServer } from './servers';

const root = '11111111-2222-3333-4444-555555555555';
const acl = { enabled: true, default_policy: 'deny', tokens: { initial_management: root } };
const schema = { '~standard': { version: 1, validate: (value) => ({ value }) } } as const;
const reading = (...rules: string[]) => rules.map((rule) => `${rule} { policy = "read" }`).join('\n');
const forbidden = (part: string) => ({ code: 'FORBIDDEN', message: expect.stringContaining(part) });

describe.each(SERVERS)('a missing permission at %s', (name, chosen) => {
  const server = useServer({ ...chosen, configuration: { acl } });
  const atTribune = name === 'Consul' ? test.skip : test;
  const put = async (path: string, body: object) => {
    const request = { method: 'PUT', headers: { 'X-Consul-Token': root }, body: JSON.stringify(body) };
    return (await fetch(`${server.address}/v1/${path}`, request)).json();
  };
  const register = (Node: string, Service: string) =>
    put('catalog/register', { Node, Address: '127.0.0.1', Service: { Service, Port: 1 } });
  let policies = 0;
  async function clientWith(Rules: string | undefined) {
    const Name = `policy-${policies++}`;
    const { ID } = await put('acl/policy', { Name, Rules });
    const token = Rules === undefined ? '' : (await put('acl/token', { Policies: [{ ID }] })).SecretID;
    const { promise: warning, resolve: onWarning } = Promise.withResolvers();
    const tribune = new Tribune({ ...server.options, token, onWarning });
    return { tribune, warning, change: (Rules: string) => put(`acl/policy/${ID}`, { Name, Rules }) };
  }
  beforeAll(async () => {
    await register('far', 'web');
    await put('kv/app/secret/db', {});
  });

  for (const [lack, rules, run] of [
    ['service:read', reading('node_prefix ""'), test],
    ['node:read', reading('service "web"'), test],
    ['node:read', reading('service "web"', 'node "near"'), test],
    ['service:read', undefined, atTribune],
  ] as const)
    run(`discovery names ${lack} for the rules ${JSON.stringify(rules)}`, async () => {
      const { services } = (await clientWith(rules)).tribune;
      await expect(services.instances('web')).rejects.toMatchObject(forbidden(lack));
      await expect(firstOf(services.watch('web'), () => true)).rejects.toMatchObject(forbidden(lack));
      const balancer = services.balance('web');
      await expect(balancer.pick()).rejects.toMatchObject(forbidden(lack));
      balancer.close();
    });

  test('a token for some nodes waits for the first instance on them', async () => {
    const { services } = (await clientWith(reading('service "new"', 'node "near"'))).tribune;
    expect(await services.instances('new')).toEqual([]);
    const isThere = (instances) => instances.length > 0 || void register('near', 'new');
    expect(await firstOf(services.watch('new'), isThere)).toMatchObject([{ node: 'near' }]);
  });

  atTribune('a balancer whose token loses the permission keeps its instances, and warns', async () => {
    await register('far', 'db');
    const { tribune, warning, change } = await clientWith(reading('service "db"', 'node_prefix ""'));
    const balancer = tribune.services.balance('db');
    await balancer.pick();
    await change(reading('node_prefix ""'));
    await register('near', 'db');
    expect(await warning).toMatchObject(forbidden('service:read'));
    expect(balancer.instances).toHaveLength(1);
    balancer.close();
  });

  for (const rules of [`${reading('key_prefix "app/"')}\nkey_prefix "app/secret/" { policy = "deny" }`, undefined])
    test(`a configuration is not loaded with the rules ${JSON.stringify(rules)}`, async () => {
      const { tribune } = await clientWith(rules);
      await expect(tribune.config({ schema, prefixes: ['app/'] })).rejects.toMatchObject(forbidden('"app/"'));
      expect(await tribune.kv.list('app/')).toEqual([]);
    });
});
