/**
 * A request can reach its handler long after its client has given up and gone on elsewhere, for example when this process has
 * stalled. A client that answers a ping, and has not cancelled the call before that, is still waiting.
 */
import { EventEmitter } from 'node:events';
import type { Http2Session, Http2Stream } from 'node:http2';
import { reportMissingInternal, sleep, systemClock } from '@tribune/platform';
import { ApiError } from '../api/api-error';
import type { ServedCall } from '../api/origin';
import { isDismissed } from './http2-sessions';

/** A waiting client is pinged this often. */
const INTERVAL_MS = 1_000;
/** With the interval, this is less than the five seconds after which clients leave a silent agent. */
const PATIENCE_MS = 2_000;
/** A client whose link is always slower than that counts as present after this many answers. */
const PING_ATTEMPTS = 3;
/** Node sends no ping after a GOAWAY. A client that has not closed its connection this long after one still has calls on it. */
const CLOSING_MS = 100;
/** The client of a long stream is pinged this often. */
const PULSE_MS = 2_000;

/** grpc-js wraps the HTTP/2 stream in a call, and that in one more for each interceptor. */
interface Wrapper {
  readonly stream?: Http2Stream;
  readonly call?: Wrapper;
  readonly nextCall?: Wrapper;
}

const streamOf = (wrapper: Wrapper | undefined): Http2Stream | undefined =>
  wrapper && (wrapper.stream ?? streamOf(wrapper.call ?? wrapper.nextCall));

/** Returns an object that is the same for all open calls of one connection. */
export const connectionOf = (call: ServedCall): object | undefined => streamOf(call as Wrapper)?.session;

/** Throws if this version of grpc-js hides the call's stream, without which a late request looks like any other. */
export function requireStream(call: ServedCall): void {
  if (streamOf(call as Wrapper)) return;
  reportMissingInternal("grpc-js's stream of a call", 'requests for locks and held leases fail');
  throw new ApiError(
    { code: 'UNAVAILABLE' },
    'this agent cannot tell late requests from others with its version of grpc-js',
  );
}

/** All calls of a connection share its pings, because Node allows only ten at a time. */
class Pings {
  /** When the last ping that the client has answered was sent. */
  answeredMs = -Infinity;
  private sent: Promise<boolean> | undefined;
  private queued: Promise<boolean> | undefined;

  constructor(private readonly session: Http2Session) {}

  /** Resolves with whether the client has answered a ping that was sent after this call. */
  next(): Promise<boolean> {
    if (!this.sent) return this.send();
    return (this.queued ??= this.sent.then(() => this.send()));
  }

  private send(): Promise<boolean> {
    this.queued = undefined;
    const sent = this.ping();
    void sent.then(() => this.queued || (this.sent = undefined));
    return (this.sent = sent);
  }

  /** An answer that was delayed can be from before the client left, so it is asked for again. */
  private async ping(attempts = PING_ATTEMPTS): Promise<boolean> {
    const { session } = this;
    const sentMs = systemClock.monotonicMs();
    const isAnswered = !session.destroyed && (await new Promise((resolve) => session.ping((error) => resolve(!error))));
    if (isAnswered) this.answeredMs = sentMs;
    if (isAnswered && attempts > 1 && systemClock.monotonicMs() - sentMs > PATIENCE_MS) return this.ping(attempts - 1);
    // Node's clients can send a cancellation just behind the answer, in the same packet.
    if (isAnswered) await new Promise(setImmediate);
    else if (!session.destroyed) await sleep(systemClock, CLOSING_MS);
    return !session.destroyed;
  }
}

const pings = new WeakMap<Http2Session, Pings>();

/** Resolves with whether the client still waits for the call. It is pending for as long as the connection is silent. */
export async function isAwaited(call: ServedCall | undefined): Promise<boolean> {
  if (!call || call.cancelled) return !call;
  const stream = streamOf(call as Wrapper);
  const session = stream?.session;
  if (!session) return false;
  if (!pings.has(session)) pings.set(session, new Pings(session));
  return (await pings.get(session)!.next()) && !call.cancelled && !stream.closed;
}

export const callerLeft = (): ApiError => new ApiError({ code: 'UNAVAILABLE' }, 'the client has left');

/** Returns how long ago the client of a call is known to have been connected. */
export function silenceOf(call: ServedCall): number {
  const session = streamOf(call as Wrapper)?.session;
  return systemClock.monotonicMs() - ((session && pings.get(session))?.answeredMs ?? -Infinity);
}

/** Pings the client until the signal is aborted, unless another call on its connection has just done so. */
export async function keepPinging(call: ServedCall, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    await sleep(systemClock, PULSE_MS, signal);
    if (!signal.aborted && silenceOf(call) >= PULSE_MS / 2) await isAwaited(call);
  }
}

/**
 * Resolves with whether the client has ended its requests on purpose. One that closes its stream and exits looks like one that
 * abandons a silent agent, except that it has answered a ping until just before.
 */
export async function hasClosed(call: ServedCall): Promise<boolean> {
  // A call that breaks ends first, and is cancelled in the same turn.
  await new Promise(setImmediate);
  if (call.cancelled) return false;
  const session = streamOf(call as Wrapper)?.session;
  // The client's own pings fail on such a connection, so it drops that, and ends its streams as it does.
  if (session && isDismissed(session)) return false;
  const wasConnected = silenceOf(call) < PULSE_MS + PATIENCE_MS;
  return (await isAwaited(call)) || (wasConnected && session!.destroyed);
}

/**
 * Runs a wait that another process may carry out, which cannot ping the client itself. The wait is cancelled while the client is
 * silent, and begins again when it answers. The result is undefined if the client has left.
 */
export async function whileAwaited<T>(
  call: ServedCall,
  wait: (call: ServedCall) => Promise<T>,
): Promise<T | undefined> {
  requireStream(call);
  let attempt: Attempt;
  call.once('cancelled', () => attempt.cancel());
  do {
    attempt = new Attempt(call);
    try {
      const result = await wait(attempt);
      if (!attempt.cancelled) return result;
    } catch (error) {
      if (!attempt.cancelled) throw error;
    } finally {
      attempt.end();
    }
  } while (await isAwaited(call));
  return undefined;
}

/** A part of a call, which is cancelled when the client does not answer in time. */
class Attempt extends EventEmitter implements ServedCall {
  cancelled: boolean;
  private isOver = false;
  private timer = systemClock.setTimer(INTERVAL_MS, () => void this.probe());

  constructor(readonly call: ServedCall) {
    super();
    this.cancelled = call.cancelled;
  }

  cancel(): void {
    this.cancelled = true;
    this.emit('cancelled');
  }

  end(): void {
    this.isOver = true;
    this.timer.cancel();
  }

  private async probe(): Promise<void> {
    this.timer = systemClock.setTimer(PATIENCE_MS, () => this.cancel());
    if (!(await isAwaited(this.call)) || this.isOver) return;
    this.timer.cancel();
    this.timer = systemClock.setTimer(INTERVAL_MS, () => void this.probe());
  }
}
