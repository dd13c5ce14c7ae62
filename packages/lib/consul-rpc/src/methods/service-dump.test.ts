import { PEER_EXPORTS, PEERING } from '@tribune/model';
import { Harness } from '@tribune/state-store/testing';
import { serviceDump } from './service-dump';

test('the list of all services does not ask for those of a peer that has sent none', async () => {
  const harness = new Harness();
  for (const name of ['migrated', 'connected']) harness.apply({ type: 'entry-set', kind: PEERING, name, value: '{}' });
  harness.apply({ type: 'entry-set', kind: PEER_EXPORTS, name: 'connected', value: '[]' });
  const { tables } = harness;
  const ask = jest.fn(async () => ({ json: [] }));
  await serviceDump(new Map(), { api: { ask }, state: { tables, read: async () => ({ value: [] }) } });
  expect(ask.mock.calls.map(([{ query }]) => query.peer)).toEqual(['connected']);
});
