import type { Agent } from 'node:http';
import type { ApiPattern } from '@tribune/http-api';
import { serverError, type HttpError } from '@tribune/platform/http-error';
import {
  httpErrorOfRpc,
  sendAsHttp,
  SENDS_MAX,
  TunnelAgent,
  unknownOutcome,
  type ForwardedRequest as Question,
  type ResponseListener,
  type ShortResponse,
  type StreamedResponse,
} from '@tribune/protocol';
import { READ_VERBS } from '@tribune/state-store';

export type { Question };

export interface Listener {
  /** The server has begun to answer. */
  answered(answer: StreamedResponse): void;
  /** Is called instead of `answered` if the response has arrived in one piece. */
  answeredWhole(answer: ShortResponse): void;
  /** There is no answer. */
  failed(error: HttpError): void;
}

const RENEWAL: ApiPattern = '/v1/session/renew/';
const TRANSACTION: ApiPattern = '/v1/txn';

/** Any verb but those that read could be a write, and so could an escape sequence, which can spell one. */
const MAY_WRITE = new RegExp(`\\\\|"verb"\\s*:(?!\\s*"(?:${[...READ_VERBS].join('|')})")`, 'i');

/** Returns whether the request may be sent again after a lost connection. Consul repeats the same ones. */
export function isRepeatable({ method, path, body }: Omit<Question, 'headers'>): boolean {
  if (!body) return method === 'GET' || path.startsWith(RENEWAL);
  return Buffer.isBuffer(body) && path.split('?')[0] === TRANSACTION && !MAY_WRITE.test(body.toString('latin1'));
}

const EOF = 'rpc error making call: EOF';

/** The error for a request that was sent, and whose response is missing or incomplete. */
export const connectionLost = (mayWrite: boolean): HttpError => serverError(mayWrite ? unknownOutcome(EOF) : EOF);

/** Asks a server. The result ends the question, also on the server. */
export function askServer(agent: Agent, question: Question, listener: Listener): () => void {
  let cancel: () => void;
  let isOver = false;
  const attempt = (count: number): void => {
    const repeats = isRepeatable(question) && count < SENDS_MAX;
    cancel = send(agent, question, {
      repeats,
      whole: (answer) => listener.answeredWhole(answer),
      streamed: (answer) => {
        isOver = true;
        listener.answered(answer);
      },
      failed: (error, wasSent) => {
        // What happens later, happens to the answer.
        if (isOver) return;
        // If no connection could be made, other servers have been tried already.
        const unreachable = wasSent ? undefined : httpErrorOfRpc(error);
        // The next turn knows which other connections were lost at the same time.
        if (repeats && !unreachable) return void setImmediate(() => isOver || attempt(count + 1));
        isOver = true;
        listener.failed(unreachable ?? connectionLost(!isRepeatable(question)));
      },
    });
  };
  attempt(1);
  return () => {
    isOver = true;
    cancel();
  };
}

/** Makes one attempt. Returns a function that cancels it. */
export const send = (agent: Agent, question: Question, listener: ResponseListener): (() => void) =>
  agent instanceof TunnelAgent ? agent.send(question, listener) : sendAsHttp(agent, question, listener);
