import { maskedUrl, secretMasker } from '@tribune/model';
import { dialErrorText, joinHostPort, messageOf, tlsReason } from '@tribune/platform';
import { REQUESTS_MAX } from '@tribune/platform/http';
import type { Observation } from '../../core/check-state';
import { Attempt } from '../connection/attempt';
import { critical, passing, type Probe, warning, withLocalHost } from '../probe';
import { Body } from './body';
import { Expectations, type ExpectationOptions } from './expectations';
import { firstHop, hopAfter, type Hop, type HopOptions } from './hop';
import { proxyFor, sendHop, type Route } from './send-hop';
import { urlProblem } from './url-problem';

export interface HttpProbeOptions extends ExpectationOptions, HopOptions, Route {
  readonly disableRedirects: boolean;
  readonly timeoutMs: number;
  /** So many bytes at the end of the body are stored. */
  readonly outputBytesMax: number;
}

/** The response that decides the result. */
interface Final {
  readonly status: number;
  readonly reason: string;
  readonly body: Body;
  /** Why it fails, whatever its status is. */
  readonly flaw: string | undefined;
}

/** The expected response is passing, 429 warning, everything else critical. Every run uses a new connection (no keep-alive). */
export function httpProbe(options: HttpProbeOptions): Probe {
  const url = options.url.startsWith(':') ? options.url : withLocalHost(options.url);
  const shownUrl = maskedUrl(options.url);
  // The problem can quote a part of the URL.
  const problem = urlProblem(url) && (urlProblem(maskedUrl(url)) ?? 'invalid URL');
  if (problem !== undefined) return { run: async () => critical(`parse "${shownUrl}": ${problem}`) };
  return new HttpProbe({ ...options, url, method: options.method || 'GET' }, shownUrl);
}

class HttpProbe implements Probe {
  private readonly masked: ReturnType<typeof secretMasker>;
  private readonly expected: Expectations;
  private first: Hop | undefined;

  constructor(
    private readonly options: HttpProbeOptions,
    private readonly shownUrl: string,
  ) {
    this.masked = secretMasker(options);
    this.expected = new Expectations(options);
  }

  async run(signal: AbortSignal): Promise<Observation> {
    const { options } = this;
    const attempt = new Attempt(signal, options.timeoutMs);
    let hop: Hop | undefined;
    let final: Final;
    try {
      const first = (hop = this.first ??= firstHop(options));
      for (let requests = 1; ; requests++) {
        const next: Hop | Final = await this.ask(attempt, first, hop);
        if ('status' in next) {
          final = next;
          break;
        }
        if (requests === REQUESTS_MAX) throw new Error(`stopped after ${REQUESTS_MAX} redirects`);
        hop = next;
      }
    } catch (thrown) {
      const reason = attempt.isOverdue ? OVERDUE : reasonOf(thrown, hop, options);
      return critical(`${goMethod(options.method)} "${this.shownUrl}": ${this.masked(reason)}`);
    } finally {
      attempt.end();
    }
    return this.judge(final, signal);
  }

  /** Returns the next request after a redirect. */
  private async ask(attempt: Attempt, first: Hop, hop: Hop): Promise<Hop | Final> {
    const { options, expected } = this;
    const head = await sendHop(attempt, hop, options);
    const body = new Body({ startBytes: expected.bodyBytes, endBytes: options.outputBytesMax });
    await body.read(attempt, head);
    attempt.hangUp();
    const { status, reason } = head;
    // A stream that has filled the output need not end.
    const flaw = body.end.length < options.outputBytesMax ? body.flaw : undefined;
    const isFinal = flaw !== undefined || options.disableRedirects || expected.accepts(status);
    return (
      (isFinal ? undefined : hopAfter(first, hop, status, head.headers.location)) ?? { status, reason, body, flaw }
    );
  }

  private async judge({ status, reason, body, flaw }: Final, signal: AbortSignal): Promise<Observation> {
    const { expected, masked } = this;
    const unmet = flaw ?? (await expected.unmetBy(status, body.start, signal));
    const line = `${status} ${masked(reason)}${unmet ? ` (${unmet})` : ''}`;
    const shown = masked(body.end.text, { lacksStart: body.end.isCut, lacksEnd: body.flaw !== undefined });
    const output = `HTTP ${this.options.method} ${this.shownUrl}: ${line} Output: ${shown}`;
    if (expected.accepts(status)) return unmet ? critical(output) : passing(output);
    return status === 429 && !flaw ? warning(output) : critical(output);
  }
}

const OVERDUE = 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';

function reasonOf(thrown: unknown, hop: Hop | undefined, route: Route): string {
  const { code } = thrown as { code?: string };
  if (code === 'ERR_INVALID_URL') return `unsupported protocol scheme ""`;
  if (code?.startsWith('HPE_')) return `net/http: HTTP/1.x transport connection broken: ${messageOf(thrown)}`;
  if (tlsReason(thrown) === 'wrong version number') return 'http: server gave HTTP response to HTTPS client';
  if (!hop || code === undefined || /^ERR_(?!SSL_)/.test(code)) return messageOf(thrown);
  const failed = dialErrorText('tcp', joinHostPort(hop.address.host, hop.address.port), thrown);
  return proxyFor(hop, route) ? `proxyconnect tcp: ${failed}` : failed;
}

/** Go formats the method as in `Get "http://…": …`. */
const goMethod = (method: string): string => method.slice(0, 1).toUpperCase() + method.slice(1).toLowerCase();
