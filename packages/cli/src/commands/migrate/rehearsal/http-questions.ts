import type { Address } from '@tribune/http-api';
import { addressOf } from '@tribune/http-api/address';
import type { Caller, HttpQuestion } from './question';
import type { Subjects } from './subjects';

type Read = Omit<HttpQuestion, 'kind' | 'caller'>;

const read = (address: Address, ...identity: string[]): Read => ({ address, identity });

const INSTANCE = ['Node.Node', 'Service.ID'];
const INTENTION = ['SourcePeer', 'SourceName', 'DestinationName'];

/** Returns the reads of every subject, for each caller. Keys come first, because they change most often after the snapshot. */
export function httpQuestions(subjects: Subjects, callers: readonly Caller[]): readonly HttpQuestion[] {
  const reads = [
    ...keyReads(subjects),
    ...listReads(subjects),
    ...subjects.nodes.flatMap(({ node }) => nodeReads(node)),
    ...[...subjects.services.keys()].flatMap((service) => serviceReads(service, subjects)),
    ...subjects.gateways.map((gateway) =>
      read(addressOf('GET /v1/catalog/gateway-services/{gateway}', { gateway }), 'Service.Name', 'Port'),
    ),
    ...subjects.intentions.map((pair) => read(addressOf('GET /v1/connect/intentions/check', pair))),
    ...subjects.queries.map(({ name, mayFailOver }) => ({
      ...read(addressOf('GET /v1/query/{name}/execute', { name }), ...INSTANCE),
      mayFailOver,
    })),
  ];
  return reads.flatMap((one) => callers.map((caller) => ({ kind: 'http' as const, ...one, caller })));
}

const keyReads = ({ roots, prefixes }: Subjects): readonly Read[] => [
  ...roots.map((key) =>
    read(addressOf('GET /v1/kv/{key}', key.endsWith('/') ? { key, recurse: true } : { key }), 'Key'),
  ),
  ...['', ...prefixes].map((key) => read(addressOf('GET /v1/kv/{key}', { key, keys: true, separator: '/' }))),
];

const listReads = ({ entryKinds }: Subjects): readonly Read[] => [
  read(addressOf('GET /v1/catalog/nodes'), 'Node'),
  read(addressOf('GET /v1/catalog/services')),
  read(addressOf('GET /v1/session/list'), 'ID'),
  read(addressOf('GET /v1/query'), 'ID'),
  read(addressOf('GET /v1/connect/intentions'), ...INTENTION),
  read(addressOf('GET /v1/connect/ca/roots'), 'ID'),
  ...entryKinds.map((kind) => read(addressOf('GET /v1/config/{kind}', { kind }), 'Kind', 'Name')),
];

const nodeReads = (node: string): readonly Read[] => [
  read(addressOf('GET /v1/catalog/node-services/{node}', { node }), 'ID'),
  read(addressOf('GET /v1/health/node/{node}', { node }), 'CheckID'),
];

const serviceReads = (service: string, { hasIngress }: Subjects): readonly Read[] => [
  read(addressOf('GET /v1/catalog/service/{service}', { service }), 'Node', 'ServiceID'),
  read(addressOf('GET /v1/health/service/{service}', { service }), ...INSTANCE),
  read(addressOf('GET /v1/health/connect/{service}', { service }), ...INSTANCE),
  ...(hasIngress ? [read(addressOf('GET /v1/health/ingress/{service}', { service }), ...INSTANCE)] : []),
  read(addressOf('GET /v1/discovery-chain/{service}', { service })),
  read(addressOf('GET /v1/connect/intentions/match', { by: 'destination', name: [service] }), ...INTENTION),
];
