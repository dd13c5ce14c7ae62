import type { Agent, IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { sendRequest } from '@tribune/platform/http';
import { bodyOf } from './shared-questions';

export interface WholeQuestion {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string | undefined>>;
  readonly body?: string | Buffer;
  readonly signal?: AbortSignal;
  /** Is called when the request has a connection, so that a server may get it. */
  readonly onSent?: () => void;
}

export interface WholeAnswer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  /** Undefined if it is longer than allowed, or if its end is missing. */
  readonly body: Buffer | undefined;
}

/** Asks a server, and waits for the end of its answer. Rejects if there is none. */
export async function askForWhole(
  agent: Agent,
  { body, onSent = () => undefined, ...question }: WholeQuestion,
  bytesMax: number,
): Promise<WholeAnswer> {
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    sendRequest({ agent, ...question }, body, resolve)
      .once('socket', onSent)
      .on('error', reject);
  });
  return { status: answer.statusCode ?? 500, headers: answer.headers, body: await bodyOf(answer, bytesMax) };
}

/** These headers of an answer, as names and values that alternate. */
export const chosenHeaders = (headers: IncomingHttpHeaders, names: readonly string[]): readonly string[] =>
  names.flatMap((name) => {
    const value = headers[name.toLowerCase()];
    return value === undefined ? [] : [name, String(value)];
  });
