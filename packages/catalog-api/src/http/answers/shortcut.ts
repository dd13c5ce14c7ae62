import type { IncomingHttpHeaders, ServerResponse } from 'node:http';
import { endBody } from '@tribune/platform/http';
import type { Fence } from '@tribune/replica';
import type { RequestTokens } from '../request-tokens';
import type { CachedResponse, Shortcut } from '../cached-response';
import { hostHeaders } from '../dispatcher';
import { acceptsGzip, GZIP_BYTES_MIN } from '../gzip';
import { EncodedAnswer } from '../encoded-answer';
import { endEncoded } from '../writer';
import type { AnswerCache, ReadyReply } from './answer-cache';
import type { SharedStatus } from './shared-status';

export interface ShortcutCollaborators {
  readonly answers: AnswerCache;
  readonly fence: Fence;
  readonly status: SharedStatus;
  readonly tokens: RequestTokens;
  /** These headers precede those of each reply. */
  readonly headers: readonly string[];
  readonly stalledMs: number;
  readonly onAnswered: (route: string, status: number) => void;
  /** Whether a rate limit has to count the request. @default none has to */
  readonly isCounted?: (ready: ReadyReply) => boolean;
}

/**
 * Fast path for reads: the same request target was answered before, and no row of the answer has changed. Requests with
 * special headers, and those that the view is not current enough for, use the normal path, which gives the same answer.
 */
export function readShortcut(collaborators: ShortcutCollaborators): Shortcut {
  const { answers, tokens, isCounted } = collaborators;
  const plain = new WeakMap<ReadyReply, ReadyResponse>();
  const packed = new WeakMap<ReadyReply, ReadyResponse>();
  return (request) => {
    const ready = answers.atTarget(tokens.scopedTarget(request.url!, request.headers));
    // The normal path tells from where the token is used.
    if (!ready?.grant.isCurrent || ready.grant.lacksPlace || isCounted?.(ready)) return undefined;
    if (!isPlain(request.headers) || hostHeaders(request) !== 1) return undefined;
    const { byteLength, gzipped } = ready.answer;
    const wantsGzip = byteLength >= GZIP_BYTES_MIN && acceptsGzip(request.headers['accept-encoding']);
    // The normal path compresses the answer once.
    if (wantsGzip && !gzipped) return undefined;
    const responses = wantsGzip ? packed : plain;
    if (!responses.has(ready))
      responses.set(ready, new ReadyResponse(ready, wantsGzip ? gzipped : undefined, collaborators));
    return responses.get(ready);
  };
}

class ReadyResponse implements CachedResponse {
  readonly encoded: EncodedAnswer | undefined;
  private readonly headers: string[];

  constructor(
    private readonly ready: ReadyReply,
    private readonly gzipped: Buffer | undefined,
    private readonly collaborators: ShortcutCollaborators,
  ) {
    const { answer } = ready;
    const length = gzipped?.length ?? answer.byteLength;
    const encoding = gzipped ? ['Content-Encoding', 'gzip'] : [];
    this.headers = [...collaborators.headers, ...ready.headers, ...encoding, 'Content-Length', String(length)];
    if (EncodedAnswer.fits(length))
      this.encoded = new EncodedAnswer(answer.status, this.headers, gzipped ?? answer.bytes);
  }

  confirm(): boolean | Promise<boolean> {
    const { staleness, answer, grant } = this.ready;
    const { status, fence } = this.collaborators;
    const passed = staleness ? status.isStill(staleness) : fence.tryPass();
    // The fence may have brought a change of the token, too.
    return typeof passed === 'boolean'
      ? passed
      : passed.then((isOpen) => isOpen && answer.isCurrent && grant.isCurrent);
  }

  count(): void {
    this.collaborators.onAnswered(this.ready.route, this.ready.answer.status);
  }

  send(response: ServerResponse): void {
    const { answer } = this.ready;
    const { stalledMs } = this.collaborators;
    if (this.encoded) return endEncoded(response, this.encoded, stalledMs);
    response.writeHead(answer.status, this.headers);
    endBody(response, this.gzipped ?? answer.bytes, stalledMs);
  }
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
