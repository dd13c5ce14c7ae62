import { request, type Agent, type ClientRequest, type IncomingMessage } from 'node:http';
import { serverError, type HttpError } from '@tribune/platform/http-error';
import { httpErrorOfRpc } from '@tribune/protocol';

/** A request as a server gets it. */
export interface Question {
  readonly method: string;
  readonly path: string;
  /** Names and values alternate. */
  readonly headers: readonly string[];
  /** Undefined if there is none. */
  readonly body?: IncomingMessage | Buffer;
}

export interface Listener {
  /** The server has begun to answer. */
  answered(answer: IncomingMessage): void;
  /** There is no answer. */
  failed(error: HttpError): void;
}

/** Servers that are asked in turn when the connection is lost during a read. */
const ATTEMPTS_MAX = 3;

/** Asks a server. The result ends the question, also on the server. */
export function askServer(agent: Agent, question: Question, listener: Listener): () => void {
  const { method, path, headers, body } = question;
  let sent: ClientRequest;
  let isOver = false;
  const attempt = (count: number): void => {
    sent = request({ agent, method, path, setHost: false, headers: headers as never });
    sent.once('response', (answer) => {
      isOver = true;
      listener.answered(answer);
    });
    sent.on('error', (error) => {
      // What happens later, happens to the answer.
      if (isOver) return;
      // If no connection could be made, other servers have been tried already.
      const unreachable = sent.socket === null ? httpErrorOfRpc(error) : undefined;
      const isRepeatable = !unreachable && !body && method === 'GET';
      // The next turn knows which other connections were lost at the same time.
      if (isRepeatable && count < ATTEMPTS_MAX) return void setImmediate(() => isOver || attempt(count + 1));
      isOver = true;
      listener.failed(unreachable ?? serverError('rpc error making call: EOF'));
    });
    if (!body || Buffer.isBuffer(body)) sent.end(body);
    else body.pipe(sent);
  };
  attempt(1);
  return () => {
    isOver = true;
    sent.destroy();
  };
}
