import { request, type Agent, type IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';

/** A request as a server gets it. */
export interface ForwardedRequest {
  readonly method: string;
  readonly path: string;
  /** Names and values alternate. */
  readonly headers: readonly string[];
  readonly body?: IncomingMessage | Buffer | undefined;
}

export interface ShortResponse {
  readonly head: Pick<IncomingMessage, 'statusCode' | 'statusMessage' | 'rawHeaders'>;
  readonly body: Buffer;
}

export type StreamedResponse = Readable & ShortResponse['head'] & Pick<IncomingMessage, 'headers' | 'complete'>;

/** One of the methods is called once, unless the request is cancelled first. */
export interface ResponseListener {
  /** The request is sent again if it fails. @default false */
  readonly repeats?: boolean;
  whole(response: ShortResponse): void;
  /** The body is still to be read. */
  streamed(response: StreamedResponse): void;
  /** @param wasSent false if no server has got the request */
  failed(error: Error, wasSent: boolean): void;
}

/** Sends a request on a connection of its own, so that its body can stream. Returns a function that cancels it. */
export function sendAsHttp(
  agent: Agent,
  { method, path, headers, body }: ForwardedRequest,
  listener: ResponseListener,
): () => void {
  const sent = request({ agent, method, path, setHost: false, headers: headers as never });
  let isSettled = false;
  sent.once('response', (response) => {
    isSettled = true;
    listener.streamed(response);
  });
  sent.on('error', (error) => isSettled || listener.failed(error, sent.socket !== null));
  if (!body || Buffer.isBuffer(body)) sent.end(body);
  else body.pipe(sent);
  return () => {
    isSettled = true;
    sent.destroy();
  };
}
