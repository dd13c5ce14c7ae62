import { schema, type JsonSchema } from '../description/json-schema';
import { aggregatedCheckRecord, checkRecord } from '../records/check';
import { agentServiceRecord } from '../records/instance';
import { memberRecord } from '../records/member';
import { coordinateSchema } from './coordinate';
import { json, text, operations } from '../description/operation';
import { flag, parameter, required } from '../description/parameters';
import { agentToken, checkUpdate } from '../requests/agent';

const { string, boolean, integer, number, object, list, map, nullable, any } = schema;

const OWN = { limitedAs: 'none', answeredBy: 'agent', hasHistory: false } as const;
const GOSSIP = { ...OWN, tenancy: 'partition' } as const;
const PROCESS = { ...OWN, tenancy: 'none' } as const;

const REASON = parameter('reason', 'Why; the check of the maintenance mode shows it');
const MAINTENANCE = [required(parameter('enable', 'Whether to switch it on or off', boolean)), REASON];
const NOTE = { query: [parameter('note', 'The new output of the check')] };
const WAN = parameter('wan', 'In the WAN pool', flag);

const services = operations(OWN, {
  'GET /v1/agent/services': {
    summary: 'The service instances of this agent, by their ids',
    needs: ['service:read'],
    query: ['filter'],
    answer: json(map(agentServiceRecord.printedSchema())),
  },
  'GET /v1/agent/service/{id}': {
    summary: 'A service instance of this agent',
    needs: ['service:read'],
    query: ['wait', parameter('hash', 'Waits until `ContentHash` is another than this')],
    answer: json(agentServiceRecord.printedSchema()),
  },
  'PUT /v1/agent/service/register': {
    hasHistory: true,
    summary: 'Registers a service instance and its checks',
    needs: ['service:write'],
    query: [
      parameter('replace-existing-checks', 'Removes checks that the definition does not have', flag),
      parameter('only-new', 'Fails with status 409 instead of replacing an instance with the same ID', flag),
    ],
    body: json(schema.record('ServiceDefinition')),
  },
  'PUT /v1/agent/service/deregister/{id}': {
    hasHistory: true,
    summary: 'Removes a service instance and its checks',
    needs: ['service:write'],
  },
  'PUT /v1/agent/service/maintenance/{id}': {
    hasHistory: true,
    summary: 'Takes a service instance out of service, or back',
    needs: ['service:write'],
    query: MAINTENANCE,
  },
});

const checks = operations(OWN, {
  'GET /v1/agent/checks': {
    summary: 'The checks of this agent, by their ids',
    needs: ['service:read'],
    query: ['filter'],
    answer: json(map(checkRecord.printedSchema())),
  },
  'PUT /v1/agent/check/register': {
    hasHistory: true,
    summary: 'Registers a check',
    needs: ['service:write'],
    body: json(schema.record('CheckDefinition')),
  },
  'PUT /v1/agent/check/deregister/{id}': { hasHistory: true, summary: 'Removes a check', needs: ['service:write'] },
  'PUT /v1/agent/check/pass/{id}': { summary: 'Reports that a TTL check passes', needs: ['service:write'], ...NOTE },
  'PUT /v1/agent/check/warn/{id}': { summary: 'Reports a warning of a TTL check', needs: ['service:write'], ...NOTE },
  'PUT /v1/agent/check/fail/{id}': { summary: 'Reports that a TTL check fails', needs: ['service:write'], ...NOTE },
  'PUT /v1/agent/check/update/{id}': {
    summary: 'Sets status and output of a TTL check',
    needs: ['service:write'],
    body: json(checkUpdate.schema()),
  },
});

const health = object({
  AggregatedStatus: schema.oneOf('passing', 'warning', 'critical', 'maintenance'),
  Service: nullable(agentServiceRecord.printedSchema()),
  Checks: nullable(list(aggregatedCheckRecord.printedSchema())),
});
const healthOf = <T>(of: JsonSchema<T>) => {
  const content = { ...json(of), ...text };
  return {
    isProbe: true,
    query: [parameter('format', '`text`: the status alone')],
    answer: content,
    others: {
      404: { description: 'Unknown service', content },
      429: { description: 'A check warns', content },
      503: { description: 'A check is critical, or the maintenance mode is on', content },
    },
  };
};

const ownHealth = operations(OWN, {
  'GET /v1/agent/health/service/id/{id}': {
    summary: 'The health of a service instance of this agent, also as a status code',
    needs: ['service:read'],
    ...healthOf(health),
  },
  'GET /v1/agent/health/service/name/{service}': {
    summary: 'The health of the instances of a service on this agent; the status code is that of the worst',
    needs: ['service:read'],
    ...healthOf(list(health)),
  },
});

const members = operations(GOSSIP, {
  'GET /v1/agent/members': {
    summary: 'The agents that this one knows by gossip',
    needs: ['node:read'],
    query: ['filter', WAN, parameter('segment', 'The network segment; `_all` for all. Default: that of the agent')],
    answer: json(list(memberRecord.printedSchema())),
  },
  'PUT /v1/agent/join/{address}': {
    summary: 'Joins the cluster of another agent',
    needs: ['agent:write'],
    query: [WAN],
  },
  'PUT /v1/agent/leave': { tenancy: 'none', summary: 'Leaves the cluster and ends the agent', needs: ['agent:write'] },
  'PUT /v1/agent/force-leave/{node}': {
    summary: 'Marks a failed agent as gone',
    needs: ['operator:write'],
    query: [WAN, parameter('prune', 'Removes it from the list of members', flag)],
  },
});

const labels = map(string);
const aggregate = object({
  Name: string,
  Count: integer,
  Rate: number,
  Sum: number,
  Min: number,
  Max: number,
  Mean: number,
  Stddev: number,
  Labels: labels,
});
const metrics = schema.titled(
  'Metrics',
  object({
    Timestamp: string,
    Gauges: list(object({ Name: string, Value: number, Labels: labels })),
    Points: list(any),
    Counters: list(aggregate),
    Samples: list(aggregate),
  }),
);

const process = operations(PROCESS, {
  'GET /v1/agent/self': {
    namesEdition: true,
    summary: 'Configuration, member, coordinate and statistics of this agent',
    needs: ['agent:read'],
    answer: json(
      object({
        Config: object({
          Datacenter: string,
          PrimaryDatacenter: string,
          NodeName: string,
          NodeID: string,
          Revision: string,
          Server: boolean,
          Version: string,
          BuildDate: string,
          BindAddr: string,
        }),
        DebugConfig: nullable(map(any)),
        Coord: coordinateSchema,
        Member: memberRecord.printedSchema(),
        Stats: nullable(map(map(string))),
        Meta: nullable(map(string)),
        xDS: object({
          SupportedProxies: map(list(string)),
          Port: integer,
          Ports: object({ Plaintext: integer, TLS: integer }),
        }),
      }),
    ),
  },
  'GET /v1/agent/host': {
    summary: 'Memory, CPU cores, disk and operating system',
    needs: ['operator:read'],
    answer: json(
      object({
        Memory: map(number),
        CPU: list(map(any)),
        Host: map(any),
        Disk: map(any),
        CollectionTime: schema.described('Nanoseconds since 1970', integer),
        Errors: nullable(list(string)),
      }),
    ),
  },
  'GET /v1/agent/version': {
    namesEdition: true,
    summary: 'The version of the agent',
    answer: json(object({ SHA: string, BuildDate: string, HumanVersion: string, FIPS: string })),
  },
  'GET /v1/agent/metrics': {
    summary: 'Metrics of this agent',
    needs: ['agent:read'],
    query: [parameter('format', '`prometheus`, if its retention time is set')],
    answer: { ...json(metrics), ...text },
  },
  'GET /v1/agent/metrics/stream': {
    summary: 'The metrics every ten seconds, until the client disconnects',
    isStream: true,
    needs: ['agent:read'],
    answer: json(metrics),
  },
  'GET /v1/agent/monitor': {
    summary: 'The log of the agent from now on, until the client disconnects',
    isStream: true,
    needs: ['agent:read'],
    query: [parameter('loglevel', 'Default: `info`'), parameter('logjson', 'A JSON object in each line', flag)],
    answer: text,
  },
  'PUT /v1/agent/reload': { summary: 'Reads the configuration files again', needs: ['agent:write'] },
  'PUT /v1/agent/maintenance': {
    hasHistory: true,
    summary: 'Takes all services of the node out of service, or back',
    needs: ['node:write'],
    query: MAINTENANCE,
  },
  'PUT /v1/agent/token/{type}': {
    acceptsDefaultTenant: true,
    tenancy: 'namespace',
    summary: 'Changes a token that the agent uses for its own requests',
    needs: ['agent:write'],
    body: json(agentToken.schema()),
  },
});

export const agent = { ...services, ...checks, ...ownHealth, ...members, ...process };
