import { serverMember } from '../testing/fake-membership';
import { DutyWorld } from '../testing/duty-world';

const server = (name: string, build: string) => serverMember({ name, id: `${name}-id`, rpcPort: 1, build });

it('a server of Consul is no server here', async () => {
  const { members, join } = worldOf();
  await join(server('a', '1.22.7:tribune'), server('b', '1.22.7:abcdef12'));
  expect(members.servers().map(({ name }) => name)).toEqual(['a']);
  expect(members.consulServers().map(({ name }) => name)).toEqual(['b']);
  await join(server('b', '1.22.7:tribune'));
  expect(members.servers().map(({ name }) => name)).toEqual(['a', 'b']);
  expect(members.consulServers()).toEqual([]);
});

function worldOf() {
  const world = new DutyWorld();
  return { members: world.members, join: world.join.bind(world) };
}
