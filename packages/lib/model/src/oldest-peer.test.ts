import { memberRefusal, poolRefusal } from './oldest-peer';

const agent = (tags: object, name = 'a') => ({ name, tags: { role: 'node', build: '2.1.0:tribune', ...tags } });
const server = (tags: object, name = 's') => agent({ role: 'consul', ...tags }, name);

test.each([
  agent({ tribune: '0.6.0' }),
  agent({ tribune: '0.6.0+65b9832c' }),
  agent({ tribune: '0.10.0-rc.1' }),
  agent({ owner: 'gossip' }),
  agent({ build: '1.22.7:c18bcb9d' }),
  server({ build: '1.8.7:3111cb8c' }),
  server({ tribune: '0.6.0', level: '8' }),
  server({ level: '8' }),
])('%j is accepted', (member) => expect(memberRefusal(member)).toBeUndefined());

test.each([
  [agent({ tribune: '0.5.1+7a2b1109' }), /^a runs Tribune 0.5.1, .*: upgrade it to 0.6.0 first$/],
  [agent({}), /^a runs an earlier Tribune, /],
  [server({ level: '5' }), /^s runs an earlier Tribune, /],
  [server({ tribune: '0.5.1', level: '8' }), /^s runs Tribune 0.5.1, /],
  [server({ tribune: '0.6.0', level: '7' }), /^s holds the cluster at level 7, .*: remove its max_cluster_level/],
])('%j is refused', (member, sentence) => expect(memberRefusal(member)).toMatch(sentence));

test('the servers decide whether a pool is joined, so one outdated member does not keep others out', () => {
  const [old, current] = [{ tribune: '0.5.1' }, { tribune: '0.6.0' }];
  expect(poolRefusal([agent(old)])).toContain('a runs');
  expect(poolRefusal([server(old), agent(current)])).toContain('s runs');
  expect(poolRefusal([server(old), server(current, 't'), agent(old)])).toBeUndefined();
  expect(poolRefusal([])).toBeUndefined();
});
