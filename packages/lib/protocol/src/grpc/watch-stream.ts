import type { ClientReadableStream, ServerWritableStream, ServiceError } from '@grpc/grpc-js';
import { eventLoopTurns, systemClock } from '@tribune/platform';
import type { Watch, WatchEvent, WatchRelay } from '../api/catalog';
import { apiErrorFromStatus, apiErrorToStatus, asAnswer } from './api-status';
import { senderOf, type CallSender } from './call-sender';
import { bufferLittle, callDirectly, serveDirectly } from './direct-stream';
import { PacedWriter } from './paced-writer';
import { tokenOf } from './permission';
import { countReadAhead, receiveLittle } from './read-ahead';
import { PartAssembler, partsOf, relayedEvent, type WatchPart } from './watch-wire';

/** Without a reason, each abort would create an exception with a stack trace. */
const ENDED = new Error('the watch has ended');

/** Serves one watch. The next message is created after the client has read the last, so a slow client costs one message. */
export async function serveWatch<Request extends { readonly pageSize: number }, Item, Key, Wire extends object>(
  call: ServerWritableStream<Request, Wire>,
  open: (
    request: Request,
    signal: AbortSignal,
    token: string,
    sender: CallSender,
    relay: WatchRelay,
  ) => Watch<WatchEvent<Item, Key>>,
  bytesOf: (item: Item) => number,
  toWire: (part: WatchPart<Item, Key>) => NoInfer<Wire>,
): Promise<void> {
  serveDirectly(call);
  bufferLittle(call);
  const aborter = new AbortController();
  const abort = (): void => aborter.abort(ENDED);
  for (const event of ['cancelled', 'close', 'error'] as const) call.on(event, abort);
  const relay: WatchRelay = {};
  const writer = new PacedWriter(call, (count) => relay.countUnread?.(count));
  try {
    for await (const event of open(call.request, aborter.signal, tokenOf(call), senderOf(call), relay)) {
      for (const part of sharedParts(event, bytesOf, toWire, call.request.pageSize || Infinity)) {
        if (eventLoopTurns.isSpent) await eventLoopTurns.next();
        const startMs = systemClock.monotonicMs();
        const { message, bytes } = part();
        const isTaken = writer.write(message, bytes);
        eventLoopTurns.charge(systemClock.monotonicMs() - startMs);
        if (!isTaken) await writer.taken();
        if (aborter.signal.aborted) return;
      }
    }
    call.end();
  } catch (thrown) {
    if (!aborter.signal.aborted) call.emit('error', asAnswer(apiErrorToStatus(thrown)));
  }
}

interface Message {
  readonly message: object;
  readonly bytes: number;
}

interface SharedMessage extends Message {
  readonly revision: number;
  readonly history: string;
  readonly missingPermission: string | undefined;
}

/** By the rows of the event, which all watchers of the same thing share. */
const messages = new WeakMap<object, SharedMessage>();

/** The messages of an event, each made when it is sent. One that has the whole event is the same for all watchers. */
function* sharedParts<Item, Key>(
  event: WatchEvent<Item, Key>,
  bytesOf: (item: Item) => number,
  toWire: (part: WatchPart<Item, Key>) => object,
  itemsMax: number,
): Generator<() => Message> {
  const { revision, history, missingPermission } = event;
  const rows = event.kind === 'snapshot' ? event.items : event.upserts;
  const count = rows.length + (event.kind === 'delta' ? event.removals.length : 0);
  const known = count <= itemsMax ? messages.get(rows) : undefined;
  if (known?.revision === revision && known.history === history && known.missingPermission === missingPermission)
    return yield () => known;
  for (const part of partsOf(event, bytesOf, itemsMax)) {
    const isWhole = part.items.length + part.removals.length === count;
    yield () => {
      const made = { revision, history, missingPermission, message: toWire(part), bytes: part.bytes ?? 0 };
      if (isWhole) messages.set(rows, made);
      return made;
    };
  }
}

/** A client agent receives the same message for many watchers, which then share its rows and their encoding. */
const parts = new WeakMap<object, unknown>();

/** The client side: assembles events from messages. Ends when `signal` aborts; throws ApiError if the connection is lost. */
export async function* readWatch<Item, Key, Wire extends object>(
  open: () => ClientReadableStream<Wire>,
  fromWire: (wire: Wire) => WatchPart<Item, Key>,
  signal: AbortSignal,
  relay?: WatchRelay,
): AsyncGenerator<WatchEvent<Item, Key>> {
  if (signal.aborted) return;
  const call = open();
  callDirectly(call);
  receiveLittle(call);
  if (relay) relay.countUnread = (count) => countReadAhead(call, count);
  const cancel = (): void => call.cancel();
  signal.addEventListener('abort', cancel, { once: true });
  const assembler = new PartAssembler<Item, Key>();
  try {
    for await (const wire of call as AsyncIterable<Wire>) {
      const part = (parts.get(wire) as WatchPart<Item, Key> | undefined) ?? fromWire(wire);
      parts.set(wire, part);
      const event = relay ? relayedEvent(part) : assembler.add(part);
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
