import type { ApiPath } from '@tribune/http-api';
import { requestOwnApi, type ApiAddress } from '@tribune/protocol';
import { DEFAULT_NAME } from '@tribune/tenancy';
import { posix } from 'node:path';

interface Response {
  readonly status: number;
  readonly body: Buffer;
}

const TIMEOUT_MS = 60_000;

/** One job in the KV store, by the agent's own HTTP API: `<prefix>/<session>/job`, and the results under the node's name. */
export class JobStore {
  private readonly folder: string;
  private readonly session: string;

  /** `payload` is that of the event: `{"Prefix": …, "Session": …}`. */
  constructor(
    private readonly api: ApiAddress,
    private readonly agent: { readonly nodeName: string; readonly partition: string },
    payload: Uint8Array,
    private readonly signal: AbortSignal,
    /** The agent's own access token; '' for none. */
    private readonly token = '',
  ) {
    const event = JSON.parse(Buffer.from(payload).toString()) as Partial<Record<'Prefix' | 'Session', unknown>> | null;
    if (typeof event?.Prefix !== 'string' || typeof event.Session !== 'string' || event.Session === '')
      throw new Error('the event has no Prefix or no Session');
    this.session = event.Session;
    this.folder = posix.join(event.Prefix, event.Session);
  }

  /** A stale read is enough in most cases, and costs the leader nothing. */
  async readSpec(): Promise<string> {
    for (const mode of ['stale', 'consistent']) {
      const { status, body } = await this.send('GET', `${this.folder}/job`, `raw&${mode}`);
      if (status === 200) return body.toString();
      if (status !== 404) throw new Error(`reading the job answered ${status}: ${body.toString()}`);
    }
    throw new Error('the job is missing');
  }

  writeOutput(number: number, output: Uint8Array): Promise<void> {
    return this.write(`out/${number.toString(16).padStart(5, '0')}`, output);
  }

  /** With the session of the caller: when that has ended, nothing can be written any more. */
  async write(name: string, value: string | Uint8Array): Promise<void> {
    const key = `${this.folder}/${this.agent.nodeName}/${name}`;
    const { status, body } = await this.send('PUT', key, `acquire=${encodeURIComponent(this.session)}`, value);
    if (status !== 200 || body.toString().trim() !== 'true')
      throw new Error(`writing ${name} answered ${status}: ${body.toString().trim()}`);
  }

  private send(method: string, key: string, query: string, body?: string | Uint8Array): Promise<Response> {
    const { partition } = this.agent;
    const tenant = partition === DEFAULT_NAME ? '' : `&partition=${partition}`;
    const path: ApiPath = `/v1/kv/${key.split('/').map(encodeURIComponent).join('/')}?${query}${tenant}`;
    return new Promise((resolve, reject) => {
      const headers = this.token === '' ? {} : { 'X-Consul-Token': this.token };
      const options = { method, path, headers, signal: this.signal, timeout: TIMEOUT_MS };
      const sent = requestOwnApi(this.api, options, body, (response) => {
        const chunks: Buffer[] = [];
        response.on('data', (chunk: Buffer) => chunks.push(chunk));
        response.once('error', reject);
        response.once('end', () => resolve({ status: response.statusCode!, body: Buffer.concat(chunks) }));
      });
      sent.once('timeout', () => sent.destroy(new Error(`no answer within ${TIMEOUT_MS} ms`)));
      sent.once('error', reject);
    });
  }
}
