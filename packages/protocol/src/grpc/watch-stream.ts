import { once } from 'node:events';
import type { ClientReadableStream, ServerWritableStream, ServiceError } from '@grpc/grpc-js';
import { eventLoopTurns, systemClock, timeLimit } from '@tribune/platform';
import { ApiError } from '../api/api-error';
import type { Watch, WatchEvent } from '../api/catalog';
import { apiErrorFromStatus, apiErrorToStatus, asAnswer } from './api-status';
import { senderOf, type CallSender } from './call-sender';
import { callDirectly, serveDirectly } from './direct-stream';
import { tokenOf } from './permission';
import { PartAssembler, partsOf, type WatchPart } from './watch-wire';

/** A watch is closed if the client reads nothing for this time. It can resume with a snapshot. Milliseconds. */
const STALLED_MS = 60_000;
/** Limit of unread messages of all clients; above it a slow watch is closed at once. */
const UNREAD_MESSAGES_MAX = 1_024;
let unread = 0;
/** Without a reason, each abort would create an exception with a stack trace. */
const ENDED = new Error('the watch has ended');

/** Serves one watch. The next message is created after the client has read the last, so a slow client costs one message. */
export async function serveWatch<Request extends { readonly pageSize: number }, Item, Key, Wire>(
  call: ServerWritableStream<Request, Wire>,
  open: (request: Request, signal: AbortSignal, token: string, sender: CallSender) => Watch<WatchEvent<Item, Key>>,
  bytesOf: (item: Item) => number,
  toWire: (part: WatchPart<Item, Key>) => NoInfer<Wire>,
): Promise<void> {
  serveDirectly(call);
  const aborter = new AbortController();
  const abort = (): void => aborter.abort(ENDED);
  for (const event of ['cancelled', 'close', 'error'] as const) call.on(event, abort);
  try {
    for await (const event of open(call.request, aborter.signal, tokenOf(call), senderOf(call))) {
      for (const part of sharedParts(event, bytesOf, toWire, call.request.pageSize || Infinity)) {
        if (eventLoopTurns.isSpent) await eventLoopTurns.next();
        const startMs = systemClock.monotonicMs();
        const isTaken = call.write(part());
        eventLoopTurns.charge(systemClock.monotonicMs() - startMs);
        if (!isTaken) await drained(call, aborter.signal);
        if (aborter.signal.aborted) return;
      }
    }
    call.end();
  } catch (thrown) {
    if (!aborter.signal.aborted) call.emit('error', asAnswer(apiErrorToStatus(thrown)));
  }
}

interface SharedMessage {
  readonly revision: number;
  readonly history: string;
  readonly message: unknown;
}

/** By the rows of the event, which all watchers of the same thing share. */
const messages = new WeakMap<object, SharedMessage>();

/** The messages of an event, each made when it is sent. One that has the whole event is the same for all watchers. */
function* sharedParts<Item, Key, Wire>(
  event: WatchEvent<Item, Key>,
  bytesOf: (item: Item) => number,
  toWire: (part: WatchPart<Item, Key>) => Wire,
  itemsMax: number,
): Generator<() => Wire> {
  const { revision, history } = event;
  const rows = event.kind === 'snapshot' ? event.items : event.upserts;
  const count = rows.length + (event.kind === 'delta' ? event.removals.length : 0);
  const known = count <= itemsMax ? messages.get(rows) : undefined;
  if (known?.revision === revision && known.history === history) return yield () => known.message as Wire;
  let isWhole = true;
  for (const part of partsOf(event, bytesOf, itemsMax)) {
    isWhole &&= !part.more;
    yield () => {
      const message = toWire(part);
      if (isWhole) messages.set(rows, { revision, history, message });
      return message;
    };
  }
}

/** Resolves when the client has read enough for another message. */
export async function drained(call: NodeJS.EventEmitter, signal: AbortSignal): Promise<void> {
  if (unread >= UNREAD_MESSAGES_MAX)
    throw new ApiError({ code: 'RESOURCE_EXHAUSTED' }, 'too many unread messages of slow clients');
  unread++;
  const limit = timeLimit(signal, STALLED_MS);
  try {
    await once(call, 'drain', { signal: limit.signal });
  } catch (error) {
    if (!signal.aborted)
      throw new ApiError({ code: 'RESOURCE_EXHAUSTED' }, 'the client reads too slowly', { cause: error });
  } finally {
    limit.end();
    unread--;
  }
}

/** A client agent receives the same message for many watchers, which then share its rows and their encoding. */
const parts = new WeakMap<object, unknown>();

/** The client side: assembles events from messages. Ends when `signal` aborts; throws ApiError if the connection is lost. */
export async function* readWatch<Item, Key, Wire extends object>(
  open: () => ClientReadableStream<Wire>,
  fromWire: (wire: Wire) => WatchPart<Item, Key>,
  signal: AbortSignal,
): AsyncGenerator<WatchEvent<Item, Key>> {
  if (signal.aborted) return;
  const call = open();
  callDirectly(call);
  const cancel = (): void => call.cancel();
  signal.addEventListener('abort', cancel, { once: true });
  const assembler = new PartAssembler<Item, Key>();
  try {
    for await (const wire of call as AsyncIterable<Wire>) {
      const part = (parts.get(wire) as WatchPart<Item, Key> | undefined) ?? fromWire(wire);
      parts.set(wire, part);
      const event = assembler.add(part);
      if (event) yield event;
    }
  } catch (thrown) {
    if (!signal.aborted) throw apiErrorFromStatus(thrown as ServiceError, false);
  } finally {
    signal.removeEventListener('abort', cancel);
    // The call is cancelled if the iteration ends early; later errors are ignored.
    call.on('error', () => undefined);
    call.cancel();
  }
}
