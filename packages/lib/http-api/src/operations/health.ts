import { schema } from '../description/json-schema';
import { ANSWERS, REASON_KINDS, type AnswerName } from '../description/choices';
import { checkRecord } from '../records/check';
import { serviceHealthRecord } from '../records/health';
import { serviceInstancesRecord } from '../records/services-health';
import { json, jsonByParameter, operations, text } from '../description/operation';
import { flag, ofServers, parameter, READ } from '../description/parameters';

const SAMENESS_GROUP = [
  ofServers(parameter('sg', 'Returns the instances of the first member of this sameness group that has any')),
  ofServers(parameter('sameness-group', 'The same as `sg`')),
] as const;

const INSTANCES = {
  hasPeers: true,
  hasSamenessGroups: true,
  hasAddresses: true,
  refusesWithoutIndex: true,
  query: [
    ...READ,
    'passing',
    'tag',
    'node-meta',
    'near',
    'locality',
    'filter',
    'merge-central-config',
    'missing-permission',
  ],
  answer: json(schema.list(serviceHealthRecord.printedSchema())),
} as const;
const checks = json(schema.list(checkRecord.printedSchema()));

const EXPLAIN = ofServers(
  parameter('explain', 'All instances, and why responses omit them. Does not wait for `index`', flag),
);

const { boolean, described, integer, list, object, string } = schema;
const answerNames = list(schema.oneOf(...ANSWERS));
const explanation = schema.titled(
  'ServiceExplanation',
  object({
    Service: string,
    DNS: described(
      'How the responding agent serves them in DNS; null if it has no DNS server',
      schema.nullable(object({ Agent: string, Name: string, Limits: list(string) })),
    ),
    Instances: list(
      object({
        Node: string,
        ServiceID: string,
        Address: string,
        Port: integer,
        Included: described(
          'Whether it is in the responses of HTTP (`HTTPPassing`: with `?passing`), gRPC and DNS',
          object({ HTTP: boolean, HTTPPassing: boolean, GRPC: boolean, DNS: boolean } satisfies Record<
            AnswerName,
            unknown
          >),
        ),
        Reasons: list(
          object(
            {
              Kind: schema.oneOf(...REASON_KINDS),
              Text: string,
              Excludes: described('The responses that lack it for this reason', answerNames),
            },
            { CheckID: string, Output: string },
          ),
        ),
      }),
    ),
    MissingPermission: described('As the header `X-Tribune-Missing-Permission`, or empty', string),
    ResultsFilteredByACLs: described('There can be instances that the token may not read', boolean),
  }),
);

/** Servers answer these, so that a client agent need not copy the whole catalog. */
const MANY = {
  answeredBy: 'servers',
  hasAnyNamespace: true,
  needs: ['node:read', 'service:read'],
  query: [
    ...READ,
    parameter('service', 'Only the service with this name. Can be repeated', list(string)),
    ...(['passing', 'tag', 'node-meta', 'filter'] as const),
  ],
} as const;

const COMMON = { limitedAs: 'Health', isDiscovery: true } as const;

export const health = operations(COMMON, {
  'GET /v1/health/service/{service}': {
    atAgent: 'replica',
    ...INSTANCES,
    summary: 'The instances of a service, with their checks',
    needs: ['node:read', 'service:read'],
    query: [...INSTANCES.query, ...SAMENESS_GROUP, EXPLAIN],
    answer: jsonByParameter(schema.list(serviceHealthRecord.printedSchema()), { explain: explanation }),
  },
  'GET /v1/health/services': {
    ...MANY,
    hasAddresses: true,
    summary: 'Many services with their instances and checks',
    query: [
      ...MANY.query,
      parameter(
        'since',
        'The `X-Tribune-Cursor` of an earlier response. Unless the response has `X-Tribune-Complete: true`, it then lists only the services that have changed, and removed ones without instances',
      ),
    ],
    answer: json(list(serviceInstancesRecord.printedSchema())),
  },
  'GET /v1/health/prometheus/targets': {
    ...MANY,
    summary: "The instances of many services, for Prometheus' HTTP service discovery",
    answer: json(list(object({ targets: list(string), labels: schema.map(string) }))),
  },
  'GET /v1/health/prometheus/metrics': {
    ...MANY,
    summary: 'The health of many services, as metrics for Prometheus',
    query: [...MANY.query, parameter('limit', 'At most this many services, up to 20,000; 5,000 by default', integer)],
    answer: text,
  },
  'GET /v1/health/connect/{service}': {
    atAgent: 'replica',
    summary: 'The instances through which a service is reached in the mesh, with their checks, whatever their tags',
    needs: ['node:read', 'service:read'],
    ...INSTANCES,
    query: [...INSTANCES.query, ...SAMENESS_GROUP],
  },
  'GET /v1/health/ingress/{service}': {
    atAgent: 'withoutAcls',
    summary: 'The instances of the ingress gateways that lead to a service, with their checks',
    needs: ['node:read', 'service:read'],
    ...INSTANCES,
  },
  'GET /v1/health/node/{node}': {
    atAgent: 'replica',
    hasAnyNamespace: true,
    summary: 'The checks of a node',
    needs: ['node:read', 'service:read'],
    query: [...READ, 'filter'],
    answer: checks,
  },
  'GET /v1/health/checks/{service}': {
    atAgent: 'replica',
    summary: 'The checks of all instances of a service',
    needs: ['node:read', 'service:read'],
    query: [...READ, 'node-meta', 'near', 'filter'],
    answer: checks,
  },
  'GET /v1/health/state/{state}': {
    atAgent: 'replica',
    hasAnyNamespace: true,
    summary: 'All checks with a status: `passing`, `warning`, `critical` or `any`',
    needs: ['node:read', 'service:read'],
    query: [...READ, 'node-meta', 'near', 'filter'],
    answer: checks,
  },
});
