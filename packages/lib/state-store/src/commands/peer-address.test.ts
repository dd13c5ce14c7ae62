import { PEER_ADDRESS, PEER_ADDRESSES, PEER_MESH, VIRTUAL_ADDRESS_POOL } from '@tribune/model';
import { harness, type Harness } from '../testing/harness';
import type { Command } from './command';

const POOL: Command = { type: 'entry-set', ...VIRTUAL_ADDRESS_POOL, value: '0' };
const PEERS: Command = { type: 'entry-set', ...PEER_ADDRESSES, value: '{}' };
const exporting = (name: string, ...services: string[]): Command => ({
  ...{ type: 'entry-set', kind: PEER_MESH, name },
  value: JSON.stringify({ services: services.map((service) => ({ name: service })) }),
});
const addresses = (h: Harness): unknown =>
  Object.fromEntries(h.tables.entries.ofKind(PEER_ADDRESS).map(({ name, value }) => [name, JSON.parse(value)]));

test('each service that a peered cluster exports has an address of its own', () => {
  const h = harness();
  for (const command of [POOL, PEERS, exporting('east', 'Web', 'api'), exporting('west', 'web')]) h.apply(command);
  expect(addresses(h)).toEqual({ 'east/web': '240.0.0.1', 'east/api': '240.0.0.2', 'west/web': '240.0.0.3' });
});

test('it keeps the address while it is exported', () => {
  const h = harness();
  for (const command of [POOL, PEERS, exporting('east', 'web', 'api'), exporting('east-2', 'web')]) h.apply(command);
  h.apply(exporting('east', 'api', 'db'));
  expect(addresses(h)).toEqual({ 'east/api': '240.0.0.2', 'east-2/web': '240.0.0.3', 'east/db': '240.0.0.4' });
  h.apply({ type: 'entry-delete', kind: PEER_MESH, name: 'east' });
  expect(addresses(h)).toEqual({ 'east-2/web': '240.0.0.3' });
});

test('services get addresses when all servers know how to assign them', () => {
  const h = harness();
  for (const command of [POOL, exporting('east', 'web')]) h.apply(command);
  expect(addresses(h)).toEqual({});
  h.apply(PEERS);
  expect(addresses(h)).toEqual({ 'east/web': '240.0.0.1' });
});
