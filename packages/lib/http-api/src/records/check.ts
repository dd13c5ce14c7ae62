import { schema } from '../description/json-schema';
import type { JsonObject } from '../json/json-value';
import {
  as,
  bool,
  described,
  duration,
  durationText,
  filled,
  first,
  int,
  list,
  map,
  named,
  omitEmpty,
  record,
  text,
  uint,
  type Type,
} from '../type';
import { asItIs } from '../type/type';
import { statusCodes } from './check-expectations';
import { indexes, peerName } from './parts';
import { localText, namespaceField, partitionField } from '../tenancy/fields';

const definitionFields = {
  HTTP: omitEmpty(text),
  TLSServerName: omitEmpty(text),
  TLSSkipVerify: omitEmpty(bool),
  Header: omitEmpty(map(list(text))),
  Method: omitEmpty(text),
  Body: omitEmpty(text),
  DisableRedirects: omitEmpty(bool),
  TCP: omitEmpty(text),
  TCPUseTLS: omitEmpty(bool),
  UDP: omitEmpty(text),
  H2PING: omitEmpty(text),
  OSService: omitEmpty(text),
  H2PingUseTLS: omitEmpty(bool),
  Interval: durationText,
  OutputMaxSize: omitEmpty(uint),
  Timeout: durationText,
  DeregisterCriticalServiceAfter: durationText,
  ScriptArgs: omitEmpty(list(text)),
  DockerContainerID: omitEmpty(text),
  Shell: omitEmpty(text),
  GRPC: omitEmpty(text),
  GRPCUseTLS: omitEmpty(bool),
  AliasNode: omitEmpty(text),
  AliasService: omitEmpty(text),
  SessionName: omitEmpty(text),
  TTL: omitEmpty(duration),
  // Consul does not have these. They are for the checks that servers run.
  ExpectedStatus: omitEmpty(statusCodes),
  ExpectedBody: omitEmpty(text),
  StartPeriod: durationText,
  SuccessBeforePassing: omitEmpty(int),
  FailuresBeforeWarning: omitEmpty(int),
  FailuresBeforeCritical: omitEmpty(int),
};
/** Other names of the same. */
const durations = {
  IntervalDuration: duration,
  TimeoutDuration: duration,
  DeregisterCriticalServiceAfterDuration: duration,
};
/** Unknown members are ignored here, so those that Consul lacks are also known as a configuration file spells them. */
const ALIASES = {
  expected_status: 'ExpectedStatus',
  expected_body: 'ExpectedBody',
  start_period: 'StartPeriod',
  success_before_passing: 'SuccessBeforePassing',
  failures_before_warning: 'FailuresBeforeWarning',
  failures_before_critical: 'FailuresBeforeCritical',
};
const givenDefinition = record(
  'HealthCheckDefinition',
  { ...definitionFields, ...durations },
  { isCustom: true, isLenient: true, aliases: ALIASES },
);
const printedDefinition = record(
  'HealthCheckDefinition',
  first(definitionFields, 'Interval', 'OutputMaxSize', 'Timeout', 'DeregisterCriticalServiceAfter'),
);

export const checkDefinitionSchema = givenDefinition.schema;

/** How the agent runs a check, kept as the JSON that Consul prints. */
const definition: Type<JsonObject, unknown, unknown> = {
  ...givenDefinition,
  zero: {},
  printedSchema: () => schema.record('HealthCheckDefinition'),
  selector: () => undefined,
  read(value, reading) {
    const given = givenDefinition.read(value, reading);
    return printedDefinition.print(
      {
        ...given,
        Interval: given.Interval || given.IntervalDuration,
        Timeout: given.Timeout || given.TimeoutDuration,
        DeregisterCriticalServiceAfter:
          given.DeregisterCriticalServiceAfter || given.DeregisterCriticalServiceAfterDuration,
      },
      false,
    ) as JsonObject;
  },
  print: asItIs,
};

const fields = {
  Node: as('node', localText),
  CheckID: as('checkId', { ...named('types.CheckID'), print: localText.print }),
  Name: as('name', text),
  Status: as('status', described('`passing`, `warning` or `critical`', text)),
  Notes: as('notes', text),
  Output: as('output', text),
  ServiceID: as('serviceId', localText),
  ServiceName: as('serviceName', localText),
  ServiceTags: as('serviceTags', filled(list(text), [])),
  Type: as('type', text),
  Interval: as('interval', text),
  Timeout: as('timeout', text),
  ExposedPort: as('exposedPort', int),
  PeerName: as('peerName', peerName),
  Definition: as('definition', definition),
  // The ID of a node's own check has no tenant.
  Partition: partitionField('node'),
  Namespace: namespaceField('checkId'),
  ...indexes,
};
const last = ['Interval', 'Timeout'];

/** A health check. */
export const checkRecord = record('HealthCheck', fields, { documented: { title: 'Check', last } });

const noTags = { ServiceTags: as('serviceTags', list(text)) };
/** In transactions and for the web UI, no tags are null. */
export const checkWithTagsOrNull = record('HealthCheck', { ...fields, ...noTags }, { documented: { last } });

const { Interval: _interval, Timeout: _timeout, ...untimed } = fields;
export const untimedCheckFields = untimed;
/** A part of the health of a service of this agent. */
export const aggregatedCheckRecord = record('HealthCheck', { ...untimedCheckFields, ...noTags });
