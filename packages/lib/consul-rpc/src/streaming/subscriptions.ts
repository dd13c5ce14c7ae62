import { once } from 'node:events';
import { status, type ServerWritableStream, type UntypedServiceImplementation } from '@grpc/grpc-js';
import { AccessError } from '@tribune/acl';
import type { TokenGuard } from '@tribune/pipeline';
import { messageOf, unmappedAddress } from '@tribune/platform';
import { queueLittle, type Received, type SubscribeProto } from '@tribune/protocol';
import { isQualified } from '@tribune/tenancy';
import { markedName } from '../community-guard';
import type { ServerApi } from '../http/server-api';
import type { LocalState } from '../methods/local-state';
import { farHealth, localHealth, type Sight, type Sighting, type Subject } from './service-health';
import { deregistered, registered, together, type SubscriptionEvent } from './subscription-events';

type SubscribeRequest = Received<SubscribeProto['SubscribeRequest']>;
type SubscribeCall = ServerWritableStream<SubscribeRequest, SubscriptionEvent>;

const TOPICS: Readonly<Record<string, { readonly connect: boolean }>> = {
  ServiceHealth: { connect: false },
  ServiceHealthConnect: { connect: true },
};

export interface SubscriptionParts {
  readonly api: ServerApi;
  readonly state: LocalState;
  readonly datacenter: string;
}

/**
 * The health of services as a stream of changes. Agents answer blocking queries from it, and what proxies follow: without it, they
 * answer with an empty list.
 */
export class Subscriptions {
  constructor(private readonly parts: SubscriptionParts) {}

  implementation(): UntypedServiceImplementation {
    return { subscribe: (call: SubscribeCall) => void this.serve(call) };
  }

  private async serve(call: SubscribeCall): Promise<void> {
    const ender = new AbortController();
    call.on('cancelled', () => ender.abort());
    queueLittle(call);
    let guard: TokenGuard | undefined;
    try {
      const topic = TOPICS[call.request.Topic];
      if (!topic) return fail(call, status.UNIMPLEMENTED, `topic ${call.request.Topic} is not supported`);
      guard = await this.parts.state.tokenGuard(call.request.Token);
      const subject = this.subjectOf(call.request, topic.connect);
      if (this.parts.state.guard.isActive && isQualified(subject.service))
        return fail(call, status.INVALID_ARGUMENT, markedName().message);
      const events = guard.stream(ender.signal, (signal) =>
        eventsOf(this.sightings(subject, call, signal), Number(call.request.Index)),
      );
      for await (const event of events) if (!call.write(event)) await once(call, 'drain', { signal: ender.signal });
    } catch (error) {
      if (ender.signal.aborted || guard?.hasEnded) return;
      fail(call, error instanceof AccessError ? status.PERMISSION_DENIED : status.UNAVAILABLE, messageOf(error));
    } finally {
      if (guard?.hasEnded && !call.cancelled) fail(call, status.ABORTED, 'the permissions of the token have changed');
    }
  }

  private subjectOf({ Key, PeerName, NamedSubject: named, Datacenter }: SubscribeRequest, connect: boolean): Subject {
    const datacenter = Datacenter === this.parts.datacenter ? '' : Datacenter;
    return { service: named?.Key || Key, peer: named?.PeerName || PeerName, datacenter, connect };
  }

  private sightings(subject: Subject, call: SubscribeCall, signal: AbortSignal): AsyncIterable<Sighting> {
    const { api, state } = this.parts;
    const asker = { agent: { node: '', address: unmappedAddress(call.getPeer()) }, token: call.request.Token, signal };
    const isLocal = subject.datacenter === '' && subject.peer === '';
    return isLocal ? localHealth(state.for(asker.agent), subject, asker) : farHealth(api, subject, asker);
  }
}

/** `has` is the index of the instances that the client has already. */
async function* eventsOf(sightings: AsyncIterable<Sighting>, has: number): AsyncGenerator<SubscriptionEvent> {
  let known: ReadonlyMap<string, Sight> | undefined;
  for await (const { index, instances } of sightings) {
    const next = new Map(instances.map((one) => [one.key, one]));
    yield* known ? changes(index, known, next) : index === has ? [] : snapshot(index, next, has > 0);
    known = next;
  }
}

/** `replaces`: the client has something that is outdated. */
function snapshot(index: number, next: ReadonlyMap<string, Sight>, replaces: boolean): readonly SubscriptionEvent[] {
  return [
    ...(replaces ? [{ Index: index, NewSnapshotToFollow: true } as const] : []),
    ...[...next.values()].map((one) => registered(index, one.record())),
    { Index: index, EndOfSnapshot: true },
  ];
}

function changes(
  index: number,
  known: ReadonlyMap<string, Sight>,
  next: ReadonlyMap<string, Sight>,
): readonly SubscriptionEvent[] {
  const changed = [...next.values()].filter((one) => !known.get(one.key)?.equals(one));
  const gone = [...known.values()].filter(({ key }) => !next.has(key));
  const events = [
    ...changed.map((one) => registered(index, one.record())),
    ...gone.map((one) => deregistered(index, one.record())),
  ];
  return events.length === 0 ? [] : [together(index, events)];
}

const fail = (call: SubscribeCall, code: status, details: string): void => void call.emit('error', { code, details });
