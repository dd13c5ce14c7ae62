import { eventually } from '@tribune/testkit';
import { CliAgent } from './cli-agent';

let agent: CliAgent;
beforeAll(async () => void (agent = await CliAgent.start()));
afterAll(() => agent.stop());

test('search prints the line of each match, and tells by its exit code whether there is any', async () => {
  await agent.put('/v1/kv/app/url', 'first\nurl = http://Shop.example/\x1b[31m');
  await agent.put('/v1/kv/shop/key', 'x');
  await agent.put('/v1/agent/service/register', '{"Name":"shop","Port":80,"Tags":["shop-v2"]}');
  await eventually(async () => (await agent.get('/v1/catalog/services')).includes('shop'));
  expect(await agent.run('search', 'SHOP')).toEqual({
    code: 0,
    stdout: `service  shop      Service  shop
service  shop      Tag      shop-v2
key      app/url   Value:2  url = http://Shop.example/ [31m
key      shop/key  Key      shop/key
`,
    stderr: '',
  });
  const { stdout, stderr } = await agent.run('search', '-in=keys,values', '-limit=1', '-format=json', 'shop');
  expect(JSON.parse(stdout)).toMatchObject([{ Kind: 'key', Key: 'app/url' }]);
  expect(stderr).toBe('There may be more: see -limit.\n');
  expect(await agent.run('search', 'nowhere')).toEqual({ code: 2, stdout: '', stderr: '' });
  expect((await agent.run('search', '-in=secrets', 'x')).stderr).toContain('in: "secrets" is none of keys');
});

test('health explain tells which answers lack an instance, and why', async () => {
  const check = { CheckID: 'c', Name: 'HTTP', ServiceID: 'web-1', Status: 'critical', Output: 'connection\nrefused' };
  const Service = { ID: 'web-1', Service: 'web', Port: 80 };
  await agent.put('/v1/catalog/register', JSON.stringify({ Node: 'a', Address: '10.0.0.1', Service, Check: check }));
  expect((await agent.run('health', 'explain', 'web')).stdout).toBe(
    `Node  ID     Address      HTTP  ?passing  gRPC  DNS  Why
a     web-1  10.0.0.1:80  yes   no        yes   no   The check "HTTP" is critical: connection refused
                                                     The agent that answers this request has no DNS server
`,
  );
  expect((await agent.run('health', 'explain', 'none')).stdout).toBe('No instance of this service is registered.\n');
  expect(await agent.run('health', 'explain')).toMatchObject({ code: 1, stdout: '' });
});

test('search finds the outputs of checks', async () => {
  const Checks = [
    { CheckID: 'db', Name: 'DB', ServiceID: 'mail-1', Status: 'critical', Output: 'dial 10.9.0.5:5432: refused' },
    { CheckID: 'ping', Name: 'Ping', Status: 'passing', Output: '10.9.0.5:5432 answers' },
  ];
  const Service = { ID: 'mail-1', Service: 'mail' };
  await agent.put('/v1/catalog/register', JSON.stringify({ Node: 'b', Address: '10.0.0.2', Service, Checks }));
  expect((await agent.run('search', '10.9.0.5:5432')).stdout).toBe(
    `node      b            Output  10.9.0.5:5432 answers
instance  mail-1 on b  Output  dial 10.9.0.5:5432: refused
`,
  );
  const { Results } = JSON.parse(await agent.get('/v1/search?q=10.9.0.5&in=outputs&failing'));
  expect(Results).toMatchObject([{ ServiceID: 'mail-1' }]);
});
