import { cutoverPlan, settledServers } from './cutover-plan';

const follower = (name, more = {}) => ({ id: name, name, isVoter: true, isFollower: true, isHealthy: true, ...more });
const consul = (name, isLeader = true) => follower(name, { isFollower: false, isLeader });

test('hands over to a follower when two have a vote and no other server runs Consul', () => {
  expect(cutoverPlan('c', [consul('c'), follower('a'), follower('b')])).toMatchObject({ successor: { name: 'a' } });
});

test.each([
  [[consul('c'), consul('d', false), follower('a'), follower('b')], /^d does not follow/],
  [[consul('c'), follower('a'), follower('b', { isVoter: false })], /^b has no vote yet/],
  [[consul('c'), follower('a'), follower('b', { isHealthy: false })], /^b is not healthy/],
  [[consul('c'), follower('a')], /^at least 2 servers/],
  [[consul('c', false), follower('a'), follower('b')], /^c is not the leader/],
])('names the obstacle %#', (servers, text) => {
  expect(cutoverPlan('c', servers)).toEqual({ obstacles: [expect.stringMatching(text)] });
});

test.each([
  [0, 0, true],
  [3_000, 3_000, true],
  [Infinity, 10_000, false],
])('a follower that Autopilot calls healthy after %d ms is awaited for %d ms', async (healthyMs, waitMs, isHealthy) => {
  let nowMs = 0;
  const read = async () => [follower('a', { isHealthy: nowMs >= healthyMs })];
  expect(await settledServers(read, async (ms) => void (nowMs += ms))).toMatchObject([{ isHealthy }]);
  expect(nowMs).toBe(waitMs);
});
