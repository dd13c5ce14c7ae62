import { OwnCluster } from './own-cluster';

function agentOf(...ids: string[]) {
  const choice = new OwnCluster(...ids);
  return {
    choice,
    put: (name: string, cluster?: string, { isAlive = true, id = name } = {}) =>
      choice.put({ name, id, rpcAddress: name, cluster, isAlive, hasAccessControl: false }),
    used: () => choice.servers().flatMap(({ name, isAlive }) => (isAlive ? [name] : [])),
  };
}

test('a new agent takes the largest cluster', () => {
  const { choice, put, used } = agentOf();
  put('stray', 'y');
  for (const name of ['a', 'b']) put(name, 'x');
  expect([used(), choice.candidate]).toEqual([['a', 'b'], 'x']);
});

test('it keeps all servers of a new cluster while they announce its ID', () => {
  const { put, used } = agentOf();
  for (const name of ['a', 'b', 'c']) put(name);
  for (const name of ['a', 'b', 'c']) {
    put(name, 'x');
    expect(used()).toEqual(['a', 'b', 'c']);
  }
});

test('it does not leave servers of an earlier version for a stray one that names its cluster', () => {
  const { choice, put, used } = agentOf();
  for (const name of ['a', 'b', 'c']) put(name);
  put('stray', 'y');
  expect([used(), choice.candidate]).toEqual([['a', 'b', 'c'], undefined]);
});

test('it keeps a server that restarts or is rolled back, and takes no stray one of an earlier version', () => {
  const { put, used } = agentOf('x');
  put('a', 'x');
  put('a');
  put('stray');
  expect(used()).toEqual(['a']);
});

test('when its servers have failed, it moves to their successors but not to their neighbours', () => {
  const { choice, put, used } = agentOf('x');
  put('a', 'x');
  for (const name of ['s', 't']) put(name, 'y');
  choice.heardFrom('a');
  put('a', 'x', { isAlive: false });
  expect([used(), choice.candidate]).toEqual([[], undefined]);
  put('rebuilt', 'z');
  expect([used(), choice.candidate]).toEqual([['rebuilt'], 'z']);
});

/** The three servers of `x` have failed, and the agent has settled on a newcomer. */
function displaced(newcomer = 'y') {
  const agent = agentOf('x');
  for (const name of ['a', 'b', 'c']) agent.put(name, 'x', { isAlive: false });
  agent.put('stray', newcomer);
  agent.choice.settle(newcomer);
  return agent;
}

test('it returns to its own cluster with the majority of its servers, and then forgets the other one', () => {
  const { choice, put, used } = displaced();
  put('a', 'x');
  expect([used(), choice.ids]).toEqual([['stray'], ['y', 'x']]);
  put('b', 'x');
  expect([used(), choice.candidate]).toEqual([['a', 'b'], 'x']);
  choice.settle('x');
  expect(choice.ids).toEqual(['x']);
});

test.each([
  ['a restore', 'y', '"y".17@'],
  ['a recovery of the quorum', 'x+1', '"x+1".0@'],
])('after %s, it stays when the former servers return', (_, cluster, history) => {
  const { choice, put, used } = displaced(cluster);
  choice.meet(history);
  for (const name of ['a', 'b', 'c']) put(name, 'x');
  expect([used(), choice.ids]).toEqual([['stray'], [cluster]]);
});

test('no number of strays makes it forget its first cluster', () => {
  const { choice } = displaced();
  for (let count = 0; count < 10; count++) choice.settle(`stray-${count}`);
  expect([choice.ids.length, choice.ids.at(-1)]).toEqual([4, 'x']);
});
