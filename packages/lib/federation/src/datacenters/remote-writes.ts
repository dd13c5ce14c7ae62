import type { Agent } from 'node:http';
import {
  askForWhole,
  chosenHeaders,
  connectionLost,
  FROM_DATACENTER,
  passedBy,
  senderHeaders,
  tokenAbroad,
  type PassedAnswer,
  type PassedCall,
} from '@tribune/pipeline/forwarding';
import { ERROR_CODE_HEADER, serverError } from '@tribune/platform/http-error';
import { httpErrorOfRpc } from '@tribune/protocol';

const TENANT_HEADERS = ['x-consul-namespace', 'x-consul-partition'];
const ANSWER_BYTES_MAX = 64 << 20;

/** Writes whose body names their datacenter, so that it is known only after the body has been read. */
export class RemoteWrites {
  constructor(
    /** Connections to a datacenter; undefined if there is no way to it. */
    private readonly agentFor: (datacenter: string) => Agent | undefined,
    private readonly own: string,
  ) {}

  /** The answer of another datacenter; undefined if the write belongs to this one. */
  async send(call: PassedCall, datacenter: string, body: Buffer): Promise<PassedAnswer | undefined> {
    if (datacenter === '' || datacenter === this.own) return undefined;
    if (passedBy(call, this.own).length > 0) throw noPath();
    return this.pass(call, datacenter, body);
  }

  /** The answer of another datacenter to the same request, or with another path and query. */
  async pass(call: PassedCall, datacenter: string, body: Buffer, url = call.url): Promise<PassedAnswer> {
    const agent = this.agentFor(datacenter);
    if (!agent) throw noPath();
    const token = tokenAbroad(call.caller);
    const path = [...passedBy(call, this.own), this.own].join();
    const headers = {
      [FROM_DATACENTER]: path,
      ...senderHeaders(call.caller.origin),
      ...tenantHeaders(call),
      ...(token !== '' && { 'X-Consul-Token': token }),
    };
    let mayHaveWritten = false;
    try {
      const onSent = (): void => void (mayHaveWritten = call.method !== 'GET');
      const question = { method: call.method, path: url, headers, body, signal: call.signal, onSent };
      const answer = await askForWhole(agent, question, ANSWER_BYTES_MAX);
      if (!answer.body) throw new Error('the answer is too long or incomplete');
      const type = answer.headers['content-type'] ?? 'text/plain; charset=utf-8';
      const kept = chosenHeaders(answer.headers, [...INDEX_HEADERS, ERROR_CODE_HEADER]);
      return {
        status: answer.status,
        headers: ['Content-Type', type, ...kept],
        body: { kind: 'bytes', bytes: answer.body },
      };
    } catch (error) {
      throw mayHaveWritten ? connectionLost(true) : (httpErrorOfRpc(error) ?? connectionLost(false));
    }
  }
}

const noPath = (): Error => serverError('No path to datacenter');

/** What blocking queries need. */
const INDEX_HEADERS = ['X-Consul-Index', 'X-Consul-Knownleader', 'X-Consul-Lastcontact'];

/** Without these the other datacenter would write into `default`. */
const tenantHeaders = ({ headers }: PassedCall): Record<string, string> =>
  Object.fromEntries(TENANT_HEADERS.flatMap((name) => (headers[name] ? [[name, String(headers[name])]] : [])));
