import {
  goDurationProblem,
  list,
  optional,
  parseGoDuration,
  quoteGo,
  record,
  text,
  type ValueOf,
} from '@tribune/http-api';
import { present } from './arguments';

export const serviceName = record('CompoundServiceName', { Name: text, Namespace: text, Partition: text });

/** A service of the mesh, or a process beside the proxy. */
export const target = record('Target', { Service: serviceName, URI: text, Timeout: text });

export const headerValues = list(record('HeaderValue', { Key: text, Value: text }));

export const grpcService = record('GrpcService', {
  Target: optional(target),
  Authority: text,
  InitialMetadata: headerValues,
});

/** `owner` is the type that needs the target. */
export function targetProblems(owner: string, given: ValueOf<typeof target> | null): readonly string[] {
  if (!given) return [`${owner}.Target must be set`];
  const { Service, URI } = given;
  return present([
    (URI !== '') === (Service.Name !== '') && 'exactly one of Target.Service or Target.URI must be set',
    URI !== '' && addressProblem(URI),
    timeoutProblem('Target.Timeout', given.Timeout),
  ]);
}

export const timeoutProblem = (title: string, timeout: string): string | undefined =>
  timeout === '' || parseGoDuration(timeout) !== undefined
    ? undefined
    : `failed to parse ${title} ${quoteGo(timeout)} as a duration: ${goDurationProblem(timeout)}`;

const LOCAL = ['localhost', '127.0.0.1', '::1'];

function addressProblem(uri: string): string | undefined {
  const address = uri.replace(/^[^]*?:\/\//, '');
  const colon = address.lastIndexOf(':');
  if (colon < 0 || !/^[+-]?\d+$/.test(address.slice(colon + 1)))
    return `invalid format for Target.URI ${quoteGo(uri)}: expected host:port`;
  const host = address.slice(0, colon) || 'localhost';
  return LOCAL.includes(host)
    ? undefined
    : `invalid host for Target.URI ${quoteGo(uri)}: expected "localhost", "127.0.0.1", or "::1"`;
}

/** Rules that two extensions share. */
export const placeProblems = (given: {
  readonly ProxyType: string;
  readonly ListenerType: string;
}): readonly string[] =>
  present([
    !['', 'connect-proxy'].includes(given.ProxyType) &&
      `unsupported ProxyType ${quoteGo(given.ProxyType)}, only "connect-proxy" is supported`,
    !['', 'inbound', 'outbound'].includes(given.ListenerType) &&
      `unexpected ListenerType ${quoteGo(given.ListenerType)}, supported values are "inbound" or "outbound"`,
  ]);
