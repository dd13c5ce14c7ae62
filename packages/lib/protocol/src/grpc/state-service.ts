import {
  Metadata,
  status,
  type ServerDuplexStream,
  type ServerUnaryCall,
  type UntypedServiceImplementation,
} from '@grpc/grpc-js';
import { foregroundClock, type Logger, type Timer } from '@tribune/platform';
import { messageOf } from '@tribune/platform';
import type { Tenant } from '@tribune/tenancy';
import { BATCH_ITEMS_MAX, LEASES_PER_RENEWAL_MAX, renewAndRead, type FeedStream, type StateApi } from '../api/state';
import { senderOf } from './call-sender';
import { serveDirectly, type DirectOptions } from './direct-stream';
import type { Implementation, Received, Sent, StateProto } from './messages';
import { PartialFeeds, type PartialFeed } from './partial-feeds';
import { tokenOf } from './permission';
import { ResultBatcher, type ProposeCall } from './result-batcher';
import { refused, RpcError, toServiceError, unary } from './server';
import { queueLittle } from './read-ahead';
import * as wire from './state-wire';

/** Calls that a server forwards carry this, so that they are never forwarded a second time. */
export const FORWARDED_METADATA = 'tribune-forwarded';

/** For a server that is not available: its clients try another one. */
export function unavailable(reason: string): RpcError {
  return new RpcError(status.UNAVAILABLE, reason);
}

/** Without a reason, each abort would create an exception with a stack trace. */
const FEED_ENDED = new Error('the feed has ended');

type Service = Omit<Implementation<StateProto['State']>, 'stateHashes'>;
type FeedCall = Parameters<Service['feed']>[0];
type QuestionCall = Parameters<Service['readFences' | 'statuses' | 'confirmTerms' | 'renewSessions']>[0];
type AnyCall = { metadata: Pick<Metadata, 'get'> };
type Handler = (call: AnyCall, callback: unknown) => void;

const isForwarded = ({ metadata }: AnyCall): boolean => metadata.get(FORWARDED_METADATA).length > 0;

/** The reason why another agent may not make a call. */
export const FOR_SERVERS = "only for servers: the caller's certificate is not one of a server";
const SERVER_METHODS = ['removePeer', 'transferLeadership'];

export interface StateServiceCollaborators {
  /** For front ends: follows the leader. May throw an {@link RpcError} while the server is starting. */
  readonly api: () => StateApi;
  /** For servers that forward: answers `noLeader` unless this server leads. */
  readonly leaderOnly: () => StateApi;
  /** For the writes of front ends that have a server's certificate, or need none. @default `api` */
  readonly ofComponents?: () => StateApi;
  readonly logger: Logger;
}

/** `state.v1` over gRPC: converts requests, calls the {@link StateApi}, converts results. */
export class StateService {
  private readonly open = new Set<{ end(): void }>();
  private readonly partialFeeds = new PartialFeeds();
  private readonly proposing = new Set<ResultBatcher>();

  constructor(private readonly collaborators: StateServiceCollaborators) {}

  implementation(forWrites = this.collaborators.ofComponents): Service {
    return {
      propose: (call) =>
        this.serve(call, (api) => this.propose(call, forWrites && !isForwarded(call) ? forWrites() : api)),
      feed: (call) => this.serve(call, (api) => void this.feed(call, api), { gathers: true }),
      readFences: (call) => this.serve(call, () => this.readFences(call)),
      followLeader: (call) => this.followLeader(call),
      status: unary(async (_, call) => wire.statusToWire(await this.apiFor(call).status())),
      statuses: (call) =>
        this.serve(call, () => this.inTurn(call, async () => wire.statusToWire(await this.apiFor(call).status()))),
      raftConfiguration: unary(async (_, call) =>
        wire.configurationToWire(await this.apiFor(call).raftConfiguration()),
      ),
      terms: unary(async (_, call) => wire.termsToWire(await this.apiFor(call).terms())),
      removePeer: unary(async (peer, call) =>
        wire.operatorResultToWire(await this.apiFor(call).removePeer(peer, tokenOf(call))),
      ),
      transferLeadership: unary(async ({ id }, call) =>
        wire.operatorResultToWire(await this.apiFor(call).transferLeadership(id || undefined, tokenOf(call))),
      ),
      renewSession: unary(async (request, call) =>
        wire.renewalToWire(await renewAndRead(this.apiFor(call), request.id, tokenOf(call), tenantIn(request))),
      ),
      renewSessions: (call) =>
        this.serve(call, () => this.inTurn(call, (batch) => renewSessions(this.apiFor(call), batch))),
      confirmTerms: (call) => this.serve(call, () => this.confirmTerms(call)),
      renewLeases: unary(async ({ leases }, call) => {
        if (LEASES_PER_RENEWAL_MAX.isExceededBy(leases.length))
          throw new RpcError(status.INVALID_ARGUMENT, `leases has more than ${LEASES_PER_RENEWAL_MAX.value} entries`);
        return wire.leaseRenewalsToWire(
          await this.apiFor(call).renewLeases(wire.leaseKeysFromWire(leases), tokenOf(call)),
        );
      }),
      stats: unary(async (_, call) => wire.statsToWire(await this.apiFor(call).stats())),
    };
  }

  /** For agents without a server's certificate: they cannot change the group of servers, nor call in the name of a server. */
  forAgents(): UntypedServiceImplementation {
    const denied = refused('tribune.state.v1.State', FOR_SERVERS);
    const allowed = Object.entries(this.implementation(this.collaborators.api)).map(([method, handle]) => {
      const deny = denied[method] as Handler;
      const checked = (call: AnyCall, callback: unknown): void =>
        (isForwarded(call) ? deny : (handle as Handler))(call, callback);
      return [method, SERVER_METHODS.includes(method) ? deny : checked];
    });
    return { stateHashes: denied.stateHashes, ...Object.fromEntries(allowed) } as UntypedServiceImplementation;
  }

  /** Redirects proposers to other servers. Resolves when all pending proposals are answered, or after the timeout. */
  async retire(limitMs: number): Promise<void> {
    const answered = Promise.all([...this.proposing].map((results) => results.retire()));
    let timer: Timer | undefined;
    const late = new Promise((resolve) => (timer = foregroundClock.setTimer(limitMs, () => resolve(undefined))));
    await Promise.race([answered, late]);
    timer?.cancel();
  }

  /** Ends the open streams, so that a graceful stop need not wait for subscribers. */
  close(): void {
    for (const stream of this.open) stream.end();
    this.open.clear();
  }

  private apiFor(call: AnyCall | ServerUnaryCall<object, object>): StateApi {
    return isForwarded(call) ? this.collaborators.leaderOnly() : this.collaborators.api();
  }

  private serve(
    call: ProposeCall | FeedCall | QuestionCall,
    handle: (api: StateApi) => void,
    options?: DirectOptions,
  ): void {
    try {
      serveDirectly<unknown, never>(call, options);
      handle(this.apiFor(call));
    } catch (thrown) {
      call.emit('error', toServiceError(thrown));
    }
  }

  private propose(call: ProposeCall, api: StateApi): void {
    const results = new ResultBatcher(call);
    this.open.add(call);
    this.proposing.add(results);
    // The client waits for the headers before it sends commands.
    call.sendMetadata(new Metadata());
    call.on('data', ({ proposals }: Received<StateProto['ProposeBatch']>) => {
      for (const { id, command, token = '', node = '', address = '', message = '' } of proposals)
        results.expect(id, () => api.propose(command, token, { node, address, message }));
    });
    call.on('end', () => results.endWhenDone());
    call.on('close', () => {
      results.gone();
      this.open.delete(call);
      this.proposing.delete(results);
    });
  }

  private followLeader(call: Parameters<Service['followLeader']>[0]): void {
    const fail = (thrown: unknown): void => void call.emit('error', toServiceError(thrown));
    const ending = { end: () => fail(unavailable('the server is stopping')) };
    try {
      const unfollow = this.apiFor(call).followLeader?.((address) => {
        if (!call.write({ address })) fail(unavailable('the changes of the leader are not read'));
      });
      if (!unfollow) throw new RpcError(status.UNIMPLEMENTED, 'this server does not report its leader');
      this.open.add(ending);
      call.on('close', () => {
        unfollow();
        this.open.delete(ending);
      });
    } catch (thrown) {
      fail(thrown);
    }
  }

  private readFences(call: Parameters<Service['readFences']>[0]): void {
    const peer = call.getPeer();
    this.inTurn(call, async () => {
      const fence = await this.apiFor(call).readFence();
      this.partialFeeds.advance(peer, fence);
      return wire.fenceToWire(fence);
    });
  }

  private confirmTerms(call: Parameters<Service['confirmTerms']>[0]): void {
    const peer = call.getPeer();
    this.inTurn(call, async (batch) => {
      const requests = bounded(batch.renewals).map((one) => ({ id: one.id, token: one.token, tenant: tenantIn(one) }));
      const confirmation = await this.apiFor(call).confirmTerm?.(requests);
      if (!confirmation) return { term: '', serverId: '', voters: [], revision: 0, results: [] };
      const { term, serverId, voters, revision, renewals } = confirmation;
      this.partialFeeds.advance(peer, { kind: 'confirmed', revision });
      const results = renewals.map((one) => ({ response: one && wire.renewalToWire(one) }));
      return { term, serverId, voters: [...voters], revision, results };
    });
  }

  /** One request at a time, so a client that does not wait for its answers queues nothing here. */
  private inTurn<Request, Response>(
    call: ServerDuplexStream<Request, Response>,
    respond: (request: Request) => Promise<Response>,
  ): void {
    const fail = (thrown: unknown): void => void call.emit('error', toServiceError(thrown));
    const ending = { end: () => fail(unavailable('the server is stopping')) };
    const answer = async (request: Request): Promise<void> => {
      const response = await respond(request);
      if (!call.writableEnded) call.write(response, () => call.resume());
    };
    let answered = Promise.resolve();
    this.open.add(ending);
    call.on('data', (request: Request) => {
      call.pause();
      answered = answer(request).catch(fail);
    });
    call.on('end', () => void answered.then(() => call.end()));
    call.on('close', () => this.open.delete(ending));
  }

  private async feed(call: FeedCall, api: StateApi): Promise<void> {
    const abort = new AbortController();
    let stream: FeedStream;
    try {
      stream = api.feed(abort.signal, tokenOf(call), senderOf(call).address);
    } catch (thrown) {
      return void call.emit('error', toServiceError(thrown));
    }
    const ending = { end: (): void => void call.emit('error', toServiceError(unavailable('the server is stopping'))) };
    this.open.add(ending);
    // The client waits for the headers before it sends its second request.
    call.sendMetadata(new Metadata());
    const peer = call.getPeer();
    const partial: PartialFeed = { stream, revision: 0 };
    let resume = (): void => undefined;
    const release = (): void => {
      this.partialFeeds.remove(peer, partial);
      abort.abort(FEED_ENDED);
      this.open.delete(ending);
      resume();
    };
    call.on('drain', () => resume());
    call.on('data', (message: Received<StateProto['FeedRequest']>) => {
      try {
        const request = wire.feedRequestFromWire(message);
        if (request.kind === 'await' && !abort.signal.aborted) this.partialFeeds.add(peer, partial);
        stream.send(request);
      } catch (error) {
        release();
        call.emit('error', { code: status.INVALID_ARGUMENT, details: messageOf(error) });
      }
    });
    call.on('end', release);
    call.on('close', release);
    call.on('cancelled', release);
    call.on('error', release);
    queueLittle(call);
    try {
      for await (const event of stream) {
        if (event.kind === 'progress') partial.revision = Math.max(partial.revision, event.revision);
        const lastContactMs = event.kind === 'progress' ? (await api.status()).lastContactMs : undefined;
        if (call.write(wire.feedEventToWire(event, lastContactMs)) || abort.signal.aborted) continue;
        await new Promise<void>((resolve) => (resume = resolve));
      }
      call.end();
    } catch (thrown) {
      this.collaborators.logger.debug('feed stream failed', { error: thrown });
      call.emit('error', toServiceError(thrown));
    } finally {
      release();
    }
  }
}

async function renewSessions(
  api: StateApi,
  { renewals }: Received<StateProto['SessionRenewals']>,
): Promise<Sent<StateProto['SessionRenewalResults']>> {
  const results = await eachOf(renewals, async (one) => ({
    response: await renewAndRead(api, one.id, one.token, tenantIn(one)).then(wire.renewalToWire, () => undefined),
  }));
  return { results };
}

const tenantIn = ({ partition, namespace }: Tenant): Tenant | undefined =>
  partition === '' ? undefined : { partition, namespace };

const eachOf = <Item, Result>(batch: readonly Item[], run: (item: Item) => Promise<Result>): Promise<Result[]> =>
  Promise.all(bounded(batch).map(run));

function bounded<Item>(batch: readonly Item[]): readonly Item[] {
  if (BATCH_ITEMS_MAX.isExceededBy(batch.length))
    throw new RpcError(status.INVALID_ARGUMENT, `the batch has more than ${BATCH_ITEMS_MAX.value} entries`);
  return batch;
}
