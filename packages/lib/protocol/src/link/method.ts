import { status, type ClientDuplexStream, type ServiceError } from '@grpc/grpc-js';
import { messageOf } from '@tribune/platform';
import type { Connection } from './connection';
import { RpcError } from '../grpc/server';

/** Describes a stream of `state.v1` whose messages carry batches. The items of a stream are numbered in the order of sending. */
export interface Method<Item, Result, Response = unknown> {
  open(server: Connection): ClientDuplexStream<object, Response>;
  /** Returns how many of the first items fit into one message. */
  batchSize(queue: readonly { readonly item: Item }[]): number;
  encode(items: Item[], firstId: number): object;
  /** Returns results with the numbers of their items. `sent` has all items in flight. */
  decode(
    response: Response,
    sent: ReadonlyMap<number, { readonly item: Item }>,
  ): readonly (readonly [id: number, result: Result])[];
  /** Returns whether the server says that it is stopping. */
  isClosing?(response: Response): boolean;
  /** A server that needs longer for a result counts as failed. */
  readonly responseMs: number;
  /** This is the result of an item that no server has executed. */
  readonly unreachable: Result;
  /**
   * Only writes have this result for a lost response, because all other items are sent again. Writes wait until the server has
   * accepted the stream, and then do not wait for each other. The other methods have one batch in flight.
   */
  readonly unknown?: (reason: string) => Result;
  /** Returns the result of an item whose stream the server has refused. */
  refused?(item: Item, error: unknown): Result | Promise<Result>;
  /** Only methods that the leader executes have this. It returns whether the agent's own server should get the item instead. */
  isNotExecuted?(result: Result): boolean;
}

/** An item that waits for its result. */
export interface Pending<Item, Result> {
  readonly item: Item;
  readonly resolve: (result: Result | Promise<Result>) => void;
  /** Its deadline counts from this monotonic time, whichever servers it is sent to. */
  readonly sinceMs: number;
  /** This is undefined unless the item is in flight. */
  sentMs: number | undefined;
}

/** Returns whether the error is not a server's response, so that another server can be tried. */
export function isUnreachable(thrown: unknown): boolean {
  if (thrown instanceof RpcError) return thrown.detail.status === status.UNAVAILABLE;
  const { code } = thrown as Partial<ServiceError>;
  return (
    code === status.UNAVAILABLE || code === status.DEADLINE_EXCEEDED || code === status.CANCELLED || isExhausted(thrown)
  );
}

/** The pattern is anchored, because a server's error can quote a user's text. */
const EXHAUSTED = /^13 INTERNAL: Received RST_STREAM with code \d+ triggered by internal client error: No stream ID/;

/** Returns whether a call was not sent because its connection has no stream ID left. */
export const isExhausted = (thrown: unknown): boolean => EXHAUSTED.test(messageOf(thrown));
