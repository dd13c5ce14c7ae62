import { Attempts } from './agents';
import { type CallOptions, type Connection, messagesOf, type Method } from './call';

interface Part {
  readonly revision: string;
  readonly more: boolean;
  readonly upserts?: readonly unknown[];
  readonly removals?: readonly unknown[];
}

/** Watches of instances and keys nest their part, and those of names and nodes do not. */
interface Message {
  readonly history: string;
  readonly snapshot?: Part | boolean;
  readonly delta?: Part;
}

const partOf = (message: Message): Part =>
  typeof message.snapshot === 'object' ? message.snapshot : (message.delta ?? (message as Message & Part));

const isEmptyDelta = (message: Message): boolean =>
  !message.snapshot && !partOf(message).upserts?.length && !partOf(message).removals?.length;

/** Follows a watch, and resumes it after its last complete event whenever it ends. */
export async function* watched(
  { agents, metadata, check }: Connection,
  { path, requestSerialize, responseDeserialize }: Method,
  request: object,
  options: CallOptions = {},
): AsyncGenerator<Message> {
  const attempts = new Attempts(agents, options.signal);
  const { signal } = attempts;
  let position: { readonly fromRevision: string; readonly history: string } | undefined;
  try {
    for (; !signal.aborted; await attempts.pause()) {
      const client = await agents.choose(signal);
      try {
        await check?.(client, signal);
        const resumed = { ...request, ...position };
        const call = client.makeServerStreamRequest(path, requestSerialize, responseDeserialize, resumed, metadata);
        for await (const event of eventsOf(messagesOf(call, signal))) {
          const [first] = event as [Message];
          attempts.succeeded();
          if (!position || !isEmptyDelta(first)) yield* event;
          position = { fromRevision: partOf(first).revision, history: first.history };
        }
      } catch (error) {
        attempts.failed(client, error);
      }
    }
  } finally {
    attempts.end();
  }
}

/** Holds the messages of an event back until its last one, so that an interruption leaves the reader no half of an event. */
async function* eventsOf(messages: AsyncIterable<Message>): AsyncGenerator<readonly Message[]> {
  const event: Message[] = [];
  for await (const message of messages) {
    event.push(message);
    if (!partOf(message).more) yield event.splice(0);
  }
}
