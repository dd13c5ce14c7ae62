import { once } from 'node:events';
import { status, type ServerWritableStream, type UntypedServiceImplementation } from '@grpc/grpc-js';
import { AccessError, type AccessControl } from '@tribune/acl';
import { GrantedWaits } from '@tribune/pipeline';
import { messageOf, unmappedAddress } from '@tribune/platform';
import type { Received, SubscribeProto } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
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
  readonly view: View;
  readonly access: AccessControl;
  readonly datacenter: string;
}

/**
 * The health of services as a stream of changes. Agents answer blocking queries from it, and what proxies follow: without it, they
 * answer with an empty list.
 */
export class Subscriptions {
  /** Ends subscriptions whose token has changed. */
  private readonly waits: GrantedWaits;

  constructor(private readonly parts: SubscriptionParts) {
    this.waits = new GrantedWaits(parts.view, parts.access);
  }

  implementation(): UntypedServiceImplementation {
    return { subscribe: (call: SubscribeCall) => void this.serve(call) };
  }

  private async serve(call: SubscribeCall): Promise<void> {
    const ender = new AbortController();
    call.on('cancelled', () => ender.abort());
    let forget: (() => void) | undefined;
    try {
      const topic = TOPICS[call.request.Topic];
      if (!topic) return fail(call, status.UNIMPLEMENTED, `topic ${call.request.Topic} is not supported`);
      const grant = await this.parts.state.evaluate(call.request.Token, (_tables, read) => read.grant);
      forget = this.waits.add(grant, () => ender.abort());
      const subject = this.subjectOf(call.request, topic.connect);
      if (this.parts.state.guard.isActive && isQualified(subject.service))
        return fail(call, status.INVALID_ARGUMENT, markedName().message);
      await this.follow(call, this.sightings(subject, call, ender.signal), ender.signal);
    } catch (error) {
      if (ender.signal.aborted) return;
      fail(call, error instanceof AccessError ? status.PERMISSION_DENIED : status.UNAVAILABLE, messageOf(error));
    } finally {
      if (ender.signal.aborted && !call.cancelled)
        fail(call, status.ABORTED, 'the permissions of the token have changed');
      forget?.();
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

  private async follow(call: SubscribeCall, sightings: AsyncIterable<Sighting>, signal: AbortSignal): Promise<void> {
    const has = Number(call.request.Index);
    let known: ReadonlyMap<string, Sight> | undefined;
    for await (const { index, instances } of sightings) {
      if (signal.aborted) return;
      const next = new Map(instances.map((one) => [one.key, one]));
      const events = known ? changes(index, known, next) : index === has ? [] : snapshot(index, next, has > 0);
      known = next;
      for (const event of events) if (!call.write(event)) await once(call, 'drain', { signal });
    }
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
