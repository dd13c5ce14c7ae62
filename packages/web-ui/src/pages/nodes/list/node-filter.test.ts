import type { NodeRow } from '../../../live/rows';
import { selectNodes, type NodeFilter } from './node-filter';

const node = (Node: string, rest: Partial<NodeRow> = {}): NodeRow => ({
  ...{ ID: '', Node, Address: `10.0.0.${Node.length}`, TaggedAddresses: null, Meta: null, Services: [] },
  ...{ InstanceCount: 0, ServiceCount: 0, ChecksPassing: 0, ChecksWarning: 0, ChecksCritical: 0, Health: 'passing' },
  ...rest,
});
const rows = [
  node('b', { Meta: { zone: 'eu-1b', 'consul-version': '1.22.7' } }),
  node('a', { Locality: { Region: 'eu', Zone: 'eu-1a' }, Meta: { zone: 'other', 'consul-version': '1.21.4' } }),
  node('server'),
  node('resting', { Health: 'maintenance' }),
  node('failed', { Health: 'critical' }),
];
const services = [
  { Name: 'web', Nodes: ['b'] },
  { Name: 'consul', Nodes: ['server'] },
];
const select = (filter: Partial<NodeFilter>): readonly string[] =>
  selectNodes(rows, { text: '', state: '', zone: '', version: '', ...filter }, services).map(({ Node }) => Node);

test('the worst come first, then servers, then the others by name', () => {
  expect(select({})).toEqual(['failed', 'resting', 'server', 'a', 'b']);
});

test('words of the filter are parts of a name or address, or name a field', () => {
  expect(select({ text: 'SER' })).toEqual(['server']);
  expect(select({ text: '10.0.0.1' })).toEqual(['a', 'b']);
  expect(select({ text: 'zone:eu-1 version:1.21' })).toEqual(['a']);
  expect(select({ text: 'service:we' })).toEqual(['b']);
  expect(select({ text: 'a zone:eu-1b' })).toEqual([]);
  expect(select({ text: 'consul-version:1.21' })).toEqual(['a']);
  // As it stands in a log.
  expect(select({ text: '10.0.0.1:8000' })).toEqual(['a', 'b']);
});

test('the locality of a node counts more than its metadata', () => {
  expect(select({ zone: 'other' })).toEqual([]);
  expect(select({ zone: 'eu-1a' })).toEqual(['a']);
  expect(select({ version: '1.22.7', state: 'passing' })).toEqual(['b']);
});
