import type { JsonValue } from '@tribune/http-api';

/** What Go's client prints of a check, also when it is empty. The API leaves it out then. */
export const EMPTY_DEFINITION = {
  Interval: '0s',
  Timeout: '0s',
  DeregisterCriticalServiceAfter: '0s',
  HTTP: '',
  Header: null,
  Method: '',
  Body: '',
  TLSServerName: '',
  TLSSkipVerify: false,
  TCP: '',
  TCPUseTLS: false,
  UDP: '',
  GRPC: '',
  OSService: '',
  GRPCUseTLS: false,
};

type Row = Readonly<Record<string, JsonValue>>;

const withSession = (row: Row): Row => ({ ...row, Session: row['Session'] ?? '' });
const withDefinition = (row: Row): Row => ({
  ...row,
  Definition: { ...EMPTY_DEFINITION, ...(row['Definition'] as Row) },
});
const withDefinitions = (row: Row): Row => ({ ...row, Checks: rows(row['Checks'] ?? null, withDefinition) });

const rows = (value: JsonValue, complete: (row: Row) => Row): JsonValue =>
  Array.isArray(value) ? value.map((row: Row) => complete(row)) : value;

/** By the type of a watch. */
const COMPLETE: Readonly<Record<string, (row: Row) => Row>> = {
  key: withSession,
  keyprefix: withSession,
  checks: withDefinition,
  service: withDefinitions,
};

/**
 * An answer of the API as handlers of watches know it from Consul: with the members that are empty, so that a program can read the session of
 * a free lock without a look whether there is one.
 */
export function watchedValue(type: string, answer: JsonValue): JsonValue {
  const complete = COMPLETE[type];
  return complete ? rows(answer, complete) : answer;
}
