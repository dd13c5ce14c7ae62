import type { IncomingMessage } from 'node:http';
import type { AgentOptions } from 'node:https';
import { urlToHttpOptions } from 'node:url';
import { timeoutSignal } from '../clock/clock';
import { sendRequest } from '../http/send-request';
import { throughGuard } from '../http/through-guard';
import { expectedServer } from '../tls/server-name';
import type { AddressGuard } from './address-guard';
import { readLimited } from './read-limited';

const TIMEOUT_MS = 10_000;
const BYTES_MAX = 1 << 20;

export interface RemoteRequest {
  readonly method?: 'GET' | 'POST';
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** An answer that is no success. */
export class RemoteError extends Error {
  constructor(
    readonly status: number,
    message: string,
    /** Where a redirect leads. */
    readonly location = '',
  ) {
    super(message);
  }
}

/** Requests to other programs, which may have a certificate authority of their own. They go through the proxy of the environment. */
export class RemoteJson {
  private readonly tls: AgentOptions;

  /** `ca`: PEM; '' for the authorities of the system. With a guard, requests reach only the addresses that it allows. */
  constructor(
    { ca, servername = '', ...tls }: AgentOptions,
    private readonly guard?: AddressGuard,
  ) {
    this.tls = { ...tls, ca: ca || undefined, ...expectedServer(servername) };
  }

  /** The JSON object of a successful answer; empty if there is no content. */
  async ask(url: string, { method = 'GET', headers, body }: RemoteRequest = {}): Promise<Record<string, unknown>> {
    const signal = timeoutSignal(TIMEOUT_MS);
    const asked = { ...urlToHttpOptions(new URL(url)), ...this.tls, method, headers, signal, agent: false } as const;
    const routed = await throughGuard(asked, this.guard);
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      sendRequest(routed, body, resolve).on('error', reject);
    });
    const text = (await readLimited(response, BYTES_MAX)).toString('utf8');
    const status = response.statusCode ?? 0;
    if (status < 200 || status > 299)
      throw new RemoteError(status, `${url}: ${status} ${text.slice(0, 200)}`, response.headers.location);
    const value: unknown = status === 204 ? {} : JSON.parse(text);
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as Record<string, unknown>;
    throw new Error(`${url}: the answer is no JSON object`);
  }
}
