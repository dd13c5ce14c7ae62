import { schema } from '../description/json-schema';
import { historySchema, PAST } from './past';
import { json, jsonByParameter, operations } from '../description/operation';
import { ofServers, parameter, READ, required, UNCHANGED } from '../description/parameters';
import { intentionRequest } from '../records/intention';

const entry = schema.titled('ConfigEntry', schema.record('ConfigEntry'));
const intention = schema.titled('Intention', schema.record('Intention'));
const given = json(intentionRequest.schema());
const id = json(schema.object({ ID: schema.string }));
const SOURCE = required(parameter('source', 'The service that connects; `*` for all'));
const DESTINATION = required(parameter('destination', 'The service that is connected to; `*` for all'));
const PAIR = ['dc', SOURCE, DESTINATION, UNCHANGED] as const;
const chain = {
  query: [...READ, parameter('compile-dc', 'The datacenter from which requests come')],
  answer: json(schema.object({ Chain: schema.record('DiscoveryChain') })),
};
const TENANT = { Partition: schema.string, Namespace: schema.string };
const exported = schema.object(
  {
    Service: schema.string,
    Consumers: schema.object({}, { Peers: schema.list(schema.string), Partitions: schema.list(schema.string) }),
  },
  TENANT,
);

const entries = operations({
  'PUT /v1/config': {
    hasAnyNamespace: true,
    shared: 'configuration',
    summary: 'Writes a configuration entry; false if the condition does not hold',
    needs: 'varies',
    query: ['dc', 'cas'],
    body: json<object>(entry),
    answer: json(schema.boolean),
  },
  'GET /v1/config/{kind}': {
    atAgent: 'withoutAcls',
    hasAnyNamespace: true,
    limitedAs: 'ConfigEntry',
    sharedPast: 'configuration',
    refusesWithoutIndex: true,
    summary: 'All configuration entries of a kind',
    needs: 'varies',
    query: [...READ, 'filter'],
    answer: json(schema.list(entry)),
  },
  'GET /v1/config/{kind}/{name}': {
    atAgent: 'withoutAcls',
    hasAnyNamespace: true,
    limitedAs: 'ConfigEntry',
    sharedPast: 'configuration',
    refusesWithoutIndex: true,
    summary: 'A configuration entry',
    needs: 'varies',
    query: [...READ, ...PAST],
    answer: jsonByParameter(entry, { history: historySchema('ConfigEntry', { Entry: entry }) }),
    others: {
      404: { description: 'No such entry' },
      410: { description: 'The history no longer has that revision' },
    },
  },
  'PUT /v1/config/{kind}/{name}': {
    hasAnyNamespace: true,
    shared: 'configuration',
    summary: 'Rolls a configuration entry back to an earlier version; false if the condition does not hold',
    needs: 'varies',
    query: [
      'dc',
      'cas',
      ofServers(
        parameter('restore', 'The entry as it was after this revision, at this time (RFC 3339), or so long ago'),
      ),
      ofServers(parameter('undo', 'Takes back what this revision changed; `last`: the newest one')),
    ],
    answer: json(schema.boolean),
    others: { 409: { description: 'It was written again after the change that is undone' } },
  },
  'DELETE /v1/config/{kind}/{name}': {
    hasAnyNamespace: true,
    shared: 'configuration',
    summary: 'Deletes a configuration entry; with `cas`, tells whether the condition held',
    needs: 'varies',
    query: ['dc', 'cas'],
    answer: jsonByParameter(schema.object({}), { cas: schema.boolean }),
  },
  'GET /v1/discovery-chain/{service}': {
    atAgent: 'withoutAcls',
    limitedAs: 'DiscoveryChain',
    summary: 'How requests for a service find its instances',
    needs: ['service:read'],
    ...chain,
  },
  'POST /v1/discovery-chain/{service}': {
    atAgent: 'withoutAcls',
    limitedAs: 'DiscoveryChain',
    hasHistory: false,
    summary: 'The same with other settings than those stored',
    needs: ['service:read'],
    body: json(schema.record('ChainOverrides')),
    ...chain,
  },
  'GET /v1/exported-services': {
    atAgent: 'withoutAcls',
    acceptsDefaultTenant: true,
    dc: false,
    summary: 'Services that other clusters can use',
    needs: ['mesh:read'],
    query: READ,
    answer: json(schema.list(exported)),
  },
  'GET /v1/imported-services': {
    atAgent: 'withoutAcls',
    acceptsDefaultTenant: true,
    dc: false,
    summary: 'Services that other clusters let this one use',
    needs: ['mesh:read'],
    query: READ,
    answer: json(
      schema.list(
        schema.object(
          { Service: schema.string },
          { ...TENANT, SourcePeer: schema.string, SourcePartition: schema.string },
        ),
      ),
    ),
  },
});

const intentions = operations({
  'GET /v1/connect/intentions': {
    atAgent: 'withoutAcls',
    hasAnyNamespace: true,
    limitedAs: 'Intention',
    summary: 'All intentions: which services may connect to which',
    needs: ['intention:read'],
    query: [...READ, 'filter'],
    answer: json(schema.list(intention)),
  },
  'GET /v1/connect/intentions/match': {
    atAgent: 'withoutAcls',
    limitedAs: 'Intention',
    summary: 'The intentions that apply to services, by their names',
    needs: ['intention:read'],
    query: [
      ...READ,
      required(parameter('by', 'Which side the names are', schema.oneOf('source', 'destination'))),
      required(parameter('name', 'A service. Can be repeated', schema.list(schema.string))),
    ],
    answer: json(schema.map(schema.nullable(schema.list(intention)))),
  },
  'GET /v1/connect/intentions/check': {
    atAgent: 'withoutAcls',
    limitedAs: 'Intention',
    summary: 'Whether a service may connect to another',
    needs: ['service:read'],
    query: [...READ, SOURCE, DESTINATION, parameter('source-type', 'Default: `consul`')],
    answer: json(
      schema.object({ Allowed: schema.described('False also if it depends on the request', schema.boolean) }),
    ),
  },
  'GET /v1/connect/intentions/exact': {
    atAgent: 'withoutAcls',
    limitedAs: 'Intention',
    summary: 'The intention for a source and a destination',
    needs: ['intention:read'],
    query: [...READ, SOURCE, DESTINATION],
    answer: json(intention),
  },
  'PUT /v1/connect/intentions/exact': {
    shared: 'configuration',
    summary: 'Writes the intention for a source and a destination',
    needs: ['intention:write'],
    query: PAIR,
    body: given,
    answer: json(schema.boolean),
  },
  'DELETE /v1/connect/intentions/exact': {
    shared: 'configuration',
    summary: 'Deletes the intention for a source and a destination',
    needs: ['intention:write'],
    query: PAIR,
    answer: json(schema.boolean),
  },
  'POST /v1/connect/intentions': {
    shared: 'configuration',
    summary: 'Creates an intention with an id (an old form)',
    needs: ['intention:write'],
    query: ['dc'],
    body: given,
    answer: id,
  },
  'GET /v1/connect/intentions/{id}': {
    atAgent: 'withoutAcls',
    acceptsDefaultTenant: true,
    limitedAs: 'Intention',
    summary: 'The intention with an id',
    needs: ['intention:read'],
    query: READ,
    answer: json(intention),
  },
  'PUT /v1/connect/intentions/{id}': {
    shared: 'configuration',
    summary: 'Replaces the intention with an id',
    needs: ['intention:write'],
    query: ['dc'],
    body: given,
    answer: id,
  },
  'DELETE /v1/connect/intentions/{id}': {
    acceptsDefaultTenant: true,
    shared: 'configuration',
    summary: 'Deletes the intention with an id',
    needs: ['intention:write'],
    query: ['dc'],
    answer: json(schema.boolean),
  },
});

export const config = { ...entries, ...intentions };
