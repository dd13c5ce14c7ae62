import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { posix } from 'node:path';
import type { TokenGuard } from '@tribune/pipeline';
import { messageOf, type Logger } from '@tribune/platform';
import { headerText, sendRequest, throughProxy, type Asked } from '@tribune/platform/http';
import { notFound } from '@tribune/platform/http-error';
import type { Call } from '../../call';
import { empty, type Reply } from '../../reply';
import type { MetricsProxyOptions, UiOptions } from '../../../wiring/ui-options';
import { headerToken } from '../../request-tokens';

/** Longest silence of the metrics server. */
const SILENCE_MS_MAX = 60_000;
/** Headers for one connection only, and the token, which is for Consul. */
const NOT_PASSED_ON = new Set([
  ...['connection', 'keep-alive', 'proxy-connection', 'proxy-authenticate', 'proxy-authorization'],
  ...['te', 'trailer', 'transfer-encoding', 'upgrade', 'x-consul-token', 'authorization'],
]);

/** Passes requests of the web UI on to the metrics server, usually Prometheus. */
export class MetricsProxy {
  constructor(
    private readonly ui: UiOptions,
    private readonly bytesMax: number,
    private readonly logger: Logger,
  ) {}

  async answer(call: Call): Promise<Reply> {
    if (!this.ui.enabled) throw notFound('UI is not enabled');
    const { metricsProxy } = this.ui;
    if (!metricsProxy) throw notFound('Metrics proxy is not enabled');
    // As in Consul, `?token=` is for the metrics server.
    const caller = call.caller.as(headerToken(call.headers));
    // Metrics are about all of them.
    const guard = await call.guard({ isFiltered: true });
    await caller.requireAll('node', 'read');
    await caller.requireAll('service', 'read');
    const base = new URL(metricsProxy.baseUrl);
    const path = targetPath(base, call.tail);
    if (metricsProxy.pathAllowlist.length > 0 && !metricsProxy.pathAllowlist.includes(path)) {
      this.logger.error('the metrics proxy does not allow this path', { path });
      return empty(403);
    }
    const query = call.url.indexOf('?');
    const target: Asked = {
      protocol: base.protocol,
      hostname: base.hostname.replace(/^\[|\]$/g, ''),
      port: base.port,
      auth: base.username === '' ? undefined : decodeURIComponent(`${base.username}:${base.password}`),
      path: escaped(path) + (query < 0 ? '' : call.url.slice(query)),
      headers: headersFor(call, metricsProxy.addHeaders),
      signal: call.signal,
    };
    try {
      return this.replyOf(await ask(target), guard, call.signal);
    } catch (error) {
      this.logger.error('the metrics server does not answer', { url: metricsProxy.baseUrl, reason: messageOf(error) });
      return empty(502);
    }
  }

  private replyOf(response: IncomingMessage, guard: TokenGuard, signal: AbortSignal): Reply {
    const headers = passedOn(response.rawHeaders, response.headers.connection);
    return {
      status: response.statusCode!,
      headers,
      body: { kind: 'stream', chunks: guard.download(signal, bounded(response, this.bytesMax)) },
    };
  }
}

/** Below the path of the base URL, whatever `..` is in `tail`. */
function targetPath(base: URL, tail: string): string {
  const below = posix.normalize(`/${tail}`);
  const path = posix.join('/', decodeURIComponent(base.pathname), below);
  return path === '/' ? path : path.replace(/\/$/, '');
}

const escaped = (path: string): string => encodeURI(path).replace(/[?#]/g, encodeURIComponent);

function headersFor(call: Call, added: MetricsProxyOptions['addHeaders']): OutgoingHttpHeaders {
  const { headers } = call;
  const own = new Set(connectionHeaders(headers.connection));
  const kept = Object.entries(headers).filter(([name]) => !NOT_PASSED_ON.has(name) && !own.has(name));
  const before = headers['x-forwarded-for'];
  return {
    ...Object.fromEntries(kept.map(([name, value]) => [name, typeof value === 'string' ? headerText(value) : value])),
    'x-forwarded-for': before === undefined ? call.remoteAddress : `${String(before)}, ${call.remoteAddress}`,
    ...Object.fromEntries(added.map(({ name, value }) => [name.toLowerCase(), value])),
  };
}

/** Names that `Connection` gives are for one connection only, too. */
const connectionHeaders = (header = ''): readonly string[] => header.toLowerCase().split(/\s*,\s*/);

function passedOn(raw: readonly string[], connection: string | undefined): readonly string[] {
  const own = new Set(connectionHeaders(connection));
  const kept: string[] = [];
  for (let i = 0; i < raw.length; i += 2) {
    const name = raw[i]!.toLowerCase();
    if (!NOT_PASSED_ON.has(name) && !own.has(name)) kept.push(raw[i]!, headerText(raw[i + 1]!));
  }
  return kept;
}

function ask(target: Asked): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const request = sendRequest(throughProxy(target), undefined, resolve).on('error', reject);
    request.setTimeout(SILENCE_MS_MAX, () => request.destroy(new Error(`no answer within ${SILENCE_MS_MAX / 1000} s`)));
  });
}

async function* bounded(response: IncomingMessage, bytesMax: number): AsyncGenerator<Buffer> {
  let bytes = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > bytesMax) throw new Error(`the answer of the metrics server is longer than ${bytesMax} bytes`);
    yield chunk;
  }
}
