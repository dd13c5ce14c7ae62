import { createHash } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { AccessError } from '@tribune/acl';
import type { Caller } from '@tribune/pipeline';
import { unmappedAddress, type Clock, type Random } from '@tribune/platform';
import type { Query } from '@tribune/platform/http';

/** Gets one line of JSON for each event. */
export interface AuditSink {
  write(line: string): void;
}

/** A request that a client has sent. */
export interface AuditedRequest {
  readonly type: 'HTTPEvent' | 'GRPCEvent';
  /** The HTTP method, or the gRPC method with its service. */
  readonly operation: string;
  /** The path, without parameters. */
  readonly endpoint: string;
  readonly remote_addr: string;
  readonly user_agent: string;
  readonly host: string;
  readonly query_params?: Readonly<Record<string, string>>;
}

/**
 * Who did what, from where, with which result. An event at the start of a request and one at its end, in the format of Consul
 * Enterprise. Tokens are named by their accessor; secrets appear only as hashes.
 */
export class AuditLog {
  constructor(
    private readonly sink: AuditSink,
    private readonly clock: Clock,
    private readonly random: Random,
  ) {}

  /** Records the start; the returned function records the end with its status. */
  begin({ type, ...request }: AuditedRequest, given: Caller): (status: string) => void {
    // The request itself resolves its token later, with the state that it reads.
    const caller = given.as(given.token);
    const id = this.random.uuid();
    const write = async (stage: string, response?: { readonly status: string }): Promise<void> => {
      const time = new Date(this.clock.wallMs()).toISOString();
      const auth = { accessor_id: await accessorOf(caller) };
      const payload = { id, version: '1', type, timestamp: time, auth, request, stage, response };
      this.sink.write(`${JSON.stringify({ created_at: time, event_type: 'audit', payload })}\n`);
    };
    void write('OperationStart');
    return (status) => void write('OperationComplete', { status });
  }
}

/** '' for an unknown token. */
async function accessorOf(caller: Caller): Promise<string> {
  try {
    return (await caller.grant()).accessor;
  } catch (error) {
    if (error instanceof AccessError) return '';
    return 'unresolved';
  }
}

const SECRET_PARAMETERS: ReadonlySet<string> = new Set(['token']);

/** The parameters of a request; tokens as hashes, so that requests with the same one can be recognized. */
const auditedParameters = (pairs: Iterable<readonly [string, string]>): Readonly<Record<string, string>> =>
  Object.fromEntries(
    [...pairs].map(([name, value]) => [name, SECRET_PARAMETERS.has(name.toLowerCase()) ? hashed(value) : value]),
  );

const hashed = (secret: string): string => `sha256:${createHash('sha256').update(secret).digest('hex')}`;

export function auditedRequest(request: IncomingMessage, path: string, query: Query): AuditedRequest {
  const { method = 'GET', socket, headers } = request;
  return {
    type: 'HTTPEvent',
    operation: method,
    endpoint: path,
    remote_addr: unmappedAddress(`${socket.remoteAddress}:${socket.remotePort}`),
    user_agent: headers['user-agent'] ?? '',
    host: headers.host ?? '',
    query_params: auditedParameters(query),
  };
}
