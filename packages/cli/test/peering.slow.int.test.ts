import { writeFileSync } from 'node:fs';
import { eventually, freePort } from '@tribune/testkit';
import { CliAgent } from './cli-agent';

const start = async (datacenter: string): Promise<CliAgent> =>
  CliAgent.start(`datacenter = "${datacenter}"`, '', await freePort());

let east: CliAgent;
let west: CliAgent;
beforeAll(async () => void ([east, west] = [await start('east'), await start('west')]));
afterAll(async () => {
  await west.stop();
  await east.stop();
});

const outputOf = async (agent: CliAgent, ...argv: string[]): Promise<string> => {
  const { code, stdout, stderr } = await agent.run(...argv);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  return stdout;
};
const addressesIn = async (agent: CliAgent, query: string): Promise<number> =>
  (JSON.parse(await agent.get(`/v1/health/service/web${query}`)) as unknown[]).length;

test('clusters are peered, share what one exports, and part again', async () => {
  await outputOf(east, 'services', 'register', '-name=web', '-port=80');
  await outputOf(east, 'services', 'export', '-name=web', '-consumer-peers=west');
  const token = west.path('east.token');
  writeFileSync(token, await outputOf(east, 'peering', 'generate-token', '-name=west'));
  expect(await outputOf(east, 'peering', 'list')).toMatch(/^west +PENDING +0 +0/m);

  const establish = ['peering', 'establish', '-name=east', `-peering-token=@${token}`, '-meta=side=sunrise'];
  expect(await outputOf(west, ...establish)).toBe('Successfully established peering connection with east\n');
  await eventually(async () => /^east +ACTIVE +1 +0 +side=sunrise$/m.test(await outputOf(west, 'peering', 'list')));
  await eventually(async () => /^west +ACTIVE +0 +1/m.test(await outputOf(east, 'peering', 'list')));

  await eventually(async () => (await addressesIn(west, '?peer=east')) === 1);
  expect(await addressesIn(west, '')).toBe(0);
  expect(await outputOf(east, 'peering', 'exported-services', '-name=west')).toBe('web\n');

  // A wildcard counts as the services that it stands for.
  const Services = [{ Name: '*', Consumers: [{ Peer: 'west' }] }];
  await east.put('/v1/config', JSON.stringify({ Kind: 'exported-services', Name: 'default', Services }));
  expect(await outputOf(east, 'peering', 'list')).toMatch(/^west +ACTIVE +0 +1/m);
  await outputOf(east, 'services', 'register', '-name=db', '-port=5432');
  await eventually(async () => /^west +ACTIVE +0 +2/m.test(await outputOf(east, 'peering', 'list')));

  // A peering token cannot be used again.
  const { code, stderr } = await west.run('peering', 'establish', '-name=other', `-peering-token=@${token}`);
  expect(code).toBe(1);
  expect(stderr).toMatch(/^Error establishing peering for other: /);

  // A peering that one cluster deletes ends in both.
  await outputOf(east, 'peering', 'delete', '-name=west');
  expect(await outputOf(east, 'peering', 'list')).toBe('There are no peering connections.\n');
  await eventually(async () => /^State: +TERMINATED$/m.test(await outputOf(west, 'peering', 'read', '-name=east')));
  expect(await addressesIn(west, '?peer=east')).toBe(0);
});
