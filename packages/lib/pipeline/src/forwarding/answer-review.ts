import type { IncomingMessage } from 'node:http';

/** A complete answer of a server. */
export interface KeptAnswer {
  readonly head: Pick<IncomingMessage, 'statusCode' | 'statusMessage' | 'rawHeaders'>;
  readonly body: Buffer;
}

/** Sees the answer of a server before its client does. */
export interface AnswerReview {
  /** Resolves with true if the client gets another answer instead. It never rejects. */
  replace(answer: KeptAnswer): Promise<boolean> | undefined;
  /** Takes what the client gets from the server. A body that is streamed is left out. */
  keep(head: KeptAnswer['head'], body?: Buffer): void;
}

/** A longer answer is streamed. */
export const REVIEWED_BYTES_MAX = 1 << 20;
