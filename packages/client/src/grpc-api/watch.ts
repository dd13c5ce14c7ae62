import type { Client } from '@grpc/grpc-js';
import { resumed } from '../transport/follow';
import { Attempts } from './attempts';
import { type CallOptions, messagesOf, type Method } from './call';
import type { Connection, Tenant } from './connection';

interface Part {
  readonly revision: string;
  readonly more: boolean;
  readonly upserts?: readonly unknown[];
  readonly removals?: readonly unknown[];
}

/** Watches of instances and keys nest their part, and those of names and nodes do not. */
export interface Message {
  readonly history: string;
  readonly snapshot?: Part | boolean;
  readonly delta?: Part;
}

const partOf = (message: Message): Part =>
  typeof message.snapshot === 'object' ? message.snapshot : (message.delta ?? (message as Message & Part));

const isEmptyDelta = (message: Message): boolean =>
  !message.snapshot && !partOf(message).upserts?.length && !partOf(message).removals?.length;

/** Follows a watch of `connectGrpc`, whose reader does not notice a resumption. */
export async function* watched(
  connection: Connection,
  method: Method,
  request: object,
  options: CallOptions = {},
): AsyncGenerator<Message> {
  const attempts = new Attempts(connection, options.signal);
  const open = eventsOf(connection, method, request);
  let isFirst = true;
  try {
    for await (const event of resumed(() => open(attempts.signal), attempts)) {
      attempts.succeeded();
      if (isFirst || !isEmptyDelta(event[0]!)) yield* event;
      isFirst = false;
    }
  } finally {
    attempts.end();
  }
}

export interface EventOptions {
  readonly tenant?: Tenant;
}

/** Returns what opens a watch at one agent. Each further stream continues after the last complete event. */
export function eventsOf(
  connection: Connection,
  { path, requestSerialize, responseDeserialize }: Method,
  request: object,
  { tenant }: EventOptions = {},
): (signal: AbortSignal) => AsyncIterable<readonly Message[]> {
  let position: { readonly fromRevision: string; readonly history: string } | undefined;
  async function* readAt(client: Client, signal: AbortSignal): AsyncGenerator<readonly Message[]> {
    const metadata = connection.metadataFor(tenant);
    const wanted = { ...request, ...position };
    const call = client.makeServerStreamRequest(path, requestSerialize, responseDeserialize, wanted, metadata);
    for await (const event of wholeEvents(messagesOf(call, signal))) {
      const [first] = event as [Message];
      position = { fromRevision: partOf(first).revision, history: first.history };
      yield event;
    }
  }
  return (signal) => connection.agents.read((client) => readAt(client, signal), signal);
}

/** Holds the messages of an event back until its last one, so that an interruption leaves the reader no half of an event. */
async function* wholeEvents(messages: AsyncIterable<Message>): AsyncGenerator<readonly Message[]> {
  const event: Message[] = [];
  for await (const message of messages) {
    event.push(message);
    if (!partOf(message).more) yield event.splice(0);
  }
}
