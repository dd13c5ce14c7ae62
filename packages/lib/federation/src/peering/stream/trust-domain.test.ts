import { PEER_MESH } from '@tribune/model';
import { harness } from '@tribune/state-store/testing';
import { checkKeepsDomain } from './trust-domain';

test('a new peer may have any trust domain, but none changes to that of another', () => {
  const store = harness();
  const { tables } = store;
  for (const name of ['east', 'west'])
    store.apply({
      type: 'entry-set',
      kind: PEER_MESH,
      name,
      value: JSON.stringify({ trustDomain: name, services: [] }),
    });
  expect(() => checkKeepsDomain(tables, 'west', 'new')).not.toThrow();
  expect(() => checkKeepsDomain(tables, 'east', 'east')).not.toThrow();
  expect(() => checkKeepsDomain(tables, 'free', 'east')).not.toThrow();
  expect(() => checkKeepsDomain(tables, 'west', 'east')).toThrow('is that of the peer "west"');
});
