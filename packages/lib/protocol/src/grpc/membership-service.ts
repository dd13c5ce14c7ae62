import { status, type ServerWritableStream } from '@grpc/grpc-js';
import { messageOf, type Logger } from '@tribune/platform';
import type { MembershipApi } from '../api/membership';
import * as wire from './membership-wire';
import type { Implementation, MembershipProto, Received, Sent } from './messages';
import { RpcError, toServiceError, unary } from './server';
import { WireError } from './state-wire';

export interface MembershipServiceCollaborators {
  readonly api: MembershipApi;
  readonly logger: Logger;
}

type Service = Implementation<MembershipProto['Membership']>;

/** `membership.v1` over gRPC: converts requests, calls the {@link MembershipApi}, converts results. */
export class MembershipService {
  private readonly open = new Set<AbortController>();

  constructor(private readonly collaborators: MembershipServiceCollaborators) {}

  implementation(): Service {
    const { api } = this.collaborators;
    return {
      members: checked(async ({ pool, segment }) => {
        const members = await api.members(wire.poolFromWire(pool), segment);
        return { members: members.map(wire.memberToWire) };
      }),
      localMember: checked(async () => ({ member: wire.memberToWire(await api.localMember()) })),
      watch: (call) => void this.stream(call, (signal) => api.watch(signal), wire.watchEventToWire),
      join: checked(({ pool, addresses }) => api.join(wire.poolFromWire(pool), addresses)),
      leave: checked(async () => {
        await api.leave();
        return {};
      }),
      forceLeave: checked(async ({ pool, name, prune }) => ({
        found: (await api.forceLeave(wire.poolFromWire(pool), name, prune)) === 'done',
      })),
      fireEvent: checked((request) => this.fireEvent(request.event)),
      announceLeader: checked(async ({ node }) => {
        await api.announceLeader(node);
        return {};
      }),
      servePartitions: checked(async ({ partitions, isTenancyOff }) => {
        await api.servePartitions(partitions, isTenancyOff);
        return {};
      }),
      events: checked(async () => ({ events: (await api.events()).map(wire.userEventToWire) })),
      detections: checked(async () => ({ detections: (await api.detections()).map(wire.detectionToWire) })),
      setTags: checked(async ({ tags }) => {
        await api.setTags(tags);
        return {};
      }),
      getCoordinate: checked(async ({ pool, node, segment }) => ({
        coordinate: await api.coordinate(wire.poolFromWire(pool), node, segment),
      })),
      query: checked(async ({ pool, ...query }) =>
        wire.queryOutcomeToWire(await api.query(wire.poolFromWire(pool), query)),
      ),
      queries: (call) =>
        void this.stream(call, (signal) => api.queries(call.request.names, signal), wire.queryEventToWire),
      answerQuery: checked(async ({ id, payload }) => {
        const outcome = await api.answerQuery(id, payload);
        return { refused: outcome.ok ? '' : outcome.reason };
      }),
      keyring: checked(async ({ operation, key, relayFactor }) => {
        const pools = await api.keyring(wire.operationFromWire(operation), key, relayFactor);
        return { pools: pools.map(wire.keyringToWire) };
      }),
      ownKeys: checked(async () => ({ keys: [...(await api.ownKeys())] })),
      stats: checked(async () => {
        const groups = Object.entries(await api.stats()).map(([name, values]) => [name, { values }] as const);
        return { groups: Object.fromEntries(groups) };
      }),
    };
  }

  /** Ends the open streams, so that a graceful stop need not wait for them. */
  close(): void {
    for (const abort of this.open) abort.abort();
  }

  private async fireEvent(
    event: Received<MembershipProto['UserEvent']> | null,
  ): Promise<Sent<MembershipProto['FireEventResponse']>> {
    const { id, name, payload, nodeFilter, serviceFilter, tagFilter } = wire.userEventFromWire(event);
    const given = { ...(id !== '' && { id }), name, payload, nodeFilter, serviceFilter, tagFilter };
    const outcome = await this.collaborators.api.fireEvent(given);
    return outcome.ok ? { event: wire.userEventToWire(outcome.event) } : { refused: outcome.reason };
  }

  private async stream<Event, Wire>(
    call: ServerWritableStream<unknown, Wire>,
    open: (signal: AbortSignal) => AsyncIterable<Event>,
    toWire: (event: Event) => Wire,
  ): Promise<void> {
    const abort = new AbortController();
    let resume = (): void => undefined;
    let isCallGone = false;
    const release = (): void => {
      isCallGone = true;
      abort.abort();
      resume();
    };
    this.open.add(abort);
    abort.signal.addEventListener('abort', () => resume());
    call.on('drain', () => resume());
    for (const ending of ['cancelled', 'close', 'error']) call.on(ending, release);
    try {
      for await (const event of open(abort.signal)) {
        if (call.write(toWire(event)) || abort.signal.aborted) continue;
        await new Promise<void>((resolve) => (resume = resolve));
      }
      throw new RpcError(status.UNAVAILABLE, 'the service is stopping');
    } catch (thrown) {
      if (isCallGone) return;
      this.collaborators.logger.debug('stream ended', { reason: messageOf(thrown) });
      call.emit('error', { ...toServiceError(thrown), code: status.UNAVAILABLE });
    } finally {
      this.open.delete(abort);
    }
  }
}

/** A unary method that answers unreadable requests with INVALID_ARGUMENT. */
function checked<Request, Response>(handle: (request: Request) => Response | Promise<Response>) {
  return unary(async (request: Request) => {
    try {
      return await handle(request);
    } catch (thrown) {
      throw thrown instanceof WireError ? new RpcError(status.INVALID_ARGUMENT, messageOf(thrown)) : thrown;
    }
  });
}
