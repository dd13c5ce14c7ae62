import type { IncomingHttpHeaders, ServerResponse } from 'node:http';
import { endBody } from '@tribune/platform/http';
import type { Fence } from '@tribune/replica';
import type { RequestTokens } from '../request-tokens';
import { hostHeaders, type Shortcut } from '../dispatcher';
import { acceptsGzip, GZIP_BYTES_MIN } from '../gzip';
import { EncodedAnswer } from '../encoded-answer';
import { endEncoded } from '../writer';
import type { AnswerCache, ReadyReply } from './answer-cache';
import type { SharedStatus } from './shared-status';

/** The complete response; only the headers if the body is long. */
type Sendable = EncodedAnswer | string[];

/**
 * Fast path for reads: the same request target was answered before, and no row of the answer has changed. Requests with
 * special headers, and those that the view is not current enough for, use the normal path, which gives the same answer.
 */
export function readShortcut(
  answers: AnswerCache,
  fence: Fence,
  status: SharedStatus,
  tokens: RequestTokens,
  headersFirst: readonly string[],
  stalledMs: number,
  onAnswered: (route: string, status: number) => void,
  isCounted: (ready: ReadyReply) => boolean = () => false,
): Shortcut {
  const plain = new WeakMap<ReadyReply, Sendable>();
  const packed = new WeakMap<ReadyReply, Sendable>();
  const write = (
    ready: ReadyReply,
    response: ServerResponse,
    body: string | Buffer,
    byteLength: number,
    forms: typeof plain,
  ): void => {
    let form = forms.get(ready);
    if (!form) {
      const encoding = forms === packed ? ['Content-Encoding', 'gzip'] : [];
      const headers = [...headersFirst, ...ready.headers, ...encoding, 'Content-Length', String(byteLength)];
      form = EncodedAnswer.fits(byteLength) ? new EncodedAnswer(ready.answer.status, headers, body) : headers;
      forms.set(ready, form);
    }
    // First, because after an exception the request is answered with an error.
    onAnswered(ready.route, ready.answer.status);
    if (form instanceof EncodedAnswer) {
      endEncoded(response, form, stalledMs);
    } else {
      response.writeHead(ready.answer.status, form);
      endBody(response, body, stalledMs);
    }
  };
  return (request, response, fallback) => {
    const ready = answers.atTarget(tokens.scopedTarget(request.url!, request.headers));
    // The normal path tells from where the token is used.
    if (!ready?.grant.isCurrent || ready.grant.lacksPlace || isCounted(ready)) return false;
    if (!isPlain(request.headers) || hostHeaders(request) !== 1) return false;
    const { answer } = ready;
    const wantsGzip = answer.byteLength >= GZIP_BYTES_MIN && acceptsGzip(request.headers['accept-encoding']);
    const { gzipped } = answer;
    // The normal path compresses the answer once.
    if (wantsGzip && !gzipped) return false;
    const send = (): void =>
      wantsGzip && gzipped
        ? write(ready, response, gzipped, gzipped.length, packed)
        : write(ready, response, answer.bytes, answer.byteLength, plain);
    const passed = ready.staleness ? status.isStill(ready.staleness) : fence.tryPass();
    if (typeof passed !== 'boolean') {
      // The fence may have brought a change of the token, too.
      void passed
        .then((isOpen) => (isOpen && answer.isCurrent && ready.grant.isCurrent ? send() : fallback()))
        .catch(() => response.destroy());
      return true;
    }
    if (passed) send();
    return passed;
  };
}

/** Whether no header changes the answer, and there is no body. */
function isPlain(headers: IncomingHttpHeaders): boolean {
  return (
    headers['content-length'] === undefined &&
    headers['transfer-encoding'] === undefined &&
    headers['x-consul-namespace'] === undefined &&
    headers['x-consul-partition'] === undefined &&
    headers['cache-control'] === undefined
  );
}
