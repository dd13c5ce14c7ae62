import { readCluster } from './readings';

test.each([
  ['is asked again if it has responded late', [{ ID: 'a' }], true],
  ['is not asked again if it has not responded at all', [], false],
])('a server that has missed the question about its disk %s', async (_, Servers, Answered) => {
  const disks = [false, true].map((Answered) => [{ ID: 'a', Answered }]);
  const ask = async (route: string) => (route.endsWith('raft/servers') ? disks.shift() : { Servers });
  expect((await readCluster({ ask, datacenter: '' })).disks.value).toEqual([{ ID: 'a', Answered }]);
});
