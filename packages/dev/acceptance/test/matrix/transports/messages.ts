import { type AgentPorts } from '@tribune/testkit';

/** The CA of the cluster, and the certificate of a client agent. */
export type Credentials = Readonly<Record<'ca' | 'cert' | 'key', Buffer>>;

export interface Agent {
  readonly name: string;
  readonly role: 'leader' | 'follower' | 'client agent';
  readonly isServer: boolean;
  readonly ports: AgentPorts & { readonly https: number; readonly grpc_tls: number };
  readonly tls: Credentials;
}

/** The token and the tenant, as HTTP headers or gRPC metadata. */
export type Headers = Readonly<Record<string, string>>;

export interface Request {
  readonly method: string;
  readonly target: string;
  readonly headers: Headers;
  /** Anything but a string or a buffer is sent as JSON. */
  readonly body?: unknown;
  /** The response is a stream, which is read until it matches. */
  readonly until?: RegExp | undefined;
}

/** A response on any interface. */
export interface Response {
  /** It consists of several pages, so its bytes also have their cursors, which depend on the load of the machine. */
  readonly hasCursors?: boolean;
  /** Other interfaces than HTTP report the status of HTTP that has the same meaning. */
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly body: string;
  /** The body as it arrived, including the fields that a client does not know. */
  readonly bytes: Buffer;
  /** Describes the request, so that somebody can send it again. */
  replay(): string;
}

export const withQuery = (target: string, query: string): string =>
  query === '' ? target : `${target}${target.includes('?') ? '&' : '?'}${query}`;

/** Formats headers as options of curl and grpcurl. */
export const headerOptions = (headers: Headers): string =>
  Object.entries(headers)
    .map(([name, value]) => ` -H '${name}: ${value}'`)
    .join('');
