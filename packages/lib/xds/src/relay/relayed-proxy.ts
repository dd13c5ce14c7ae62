import { messageOf, sleep, type Clock } from '@tribune/platform';
import { RpcStatus, type OfferedStream } from '@tribune/protocol';
import type { FeedView, Question, Recalled, StoredAnswers } from '@tribune/replica';
import { DeltaStream } from '../delta/delta-stream';
import type { DeltaRequest } from '../delta/messages';
import { envoyMethod } from '../server/envoy-method';
import {
  nodeNameOf,
  requestFromWire,
  responseBytes,
  responseFromWire,
  tenantInNode,
  withOutdated,
} from '../server/wire';
import { resourcesIn } from './applied-resources';
import { KeptConfiguration } from './kept-configuration';

interface Status {
  readonly code: number;
  readonly details: string;
}

/** A stream looks at the store this often. */
const CHECK_MS = 2_000;
/** Envoy sends one request for each kind of resource before its first response. */
const UNANSWERED_MAX = 16;
const RECONNECT: Status = { code: RpcStatus.UNAVAILABLE, details: 'the stored configuration has ended: reconnect' };

/** The stream of one Envoy at a client agent. A server answers it, or during an outage the agent does, with what the proxy had last. */
export class RelayedProxy {
  private readonly ended = new AbortController();
  private question: Question | undefined;
  private server: { readonly call: ReturnType<OfferedStream['forward']>; readonly kept: KeptConfiguration } | undefined;
  private fromStore: DeltaStream | undefined;
  /** The requests before the first response. Afterwards the stream cannot change its source. */
  private unanswered: DeltaRequest[] | undefined = [];

  constructor(
    private readonly envoy: OfferedStream,
    private readonly stored: StoredAnswers,
    private readonly view: Pick<FeedView, 'isUnconfirmed'>,
    private readonly clock: Clock,
  ) {}

  start(): void {
    const { call } = this.envoy;
    call.on('data', (bytes: Buffer) => this.guarded(() => this.receive(bytes)));
    call.on('drain', () => (this.server?.call ?? call).resume());
    call.on('end', () => (this.server?.call ?? call).end());
    for (const event of ['cancelled', 'close', 'finish'] as const) call.on(event, () => this.close());
  }

  private receive(bytes: Buffer): void {
    const wire = envoyMethod().requestDeserialize(bytes);
    if (!this.question) {
      const proxy = wire.node && [wire.node.id, nodeNameOf(wire.node), tenantInNode(wire.node)];
      this.connect({
        secret: this.envoy.token,
        request: `xds ${JSON.stringify(proxy)}`,
        topics: [],
        isDiscovery: false,
        ageMsMax: Infinity,
      });
    }
    const request = requestFromWire(wire);
    if (request && this.unanswered && this.unanswered.push(request) > UNANSWERED_MAX) this.unanswered = undefined;
    if (request && this.fromStore) this.respond(this.fromStore, request);
    if (!this.server) return;
    const passed = request ? withOutdated(bytes, this.server.kept.received(request)) : bytes;
    if (!this.server.call.write(passed)) this.envoy.call.pause();
  }

  private connect(question: Question): void {
    this.question = question;
    void this.watch(question);
    if (this.serveDuringOutage(question)) return;
    try {
      const call = this.envoy.forward();
      this.server = { call, kept: new KeptConfiguration(this.stored, question) };
      call.on('data', (bytes: Buffer) => this.guarded(() => this.pass(bytes)));
      call.on('drain', () => this.envoy.call.resume());
      call.on('error', (status: Status) => void (this.server && this.lost(question, status)));
      call.on('end', () => this.server && this.envoy.call.end());
    } catch (thrown) {
      void this.lost(question, { code: RpcStatus.UNAVAILABLE, details: messageOf(thrown) });
    }
  }

  private pass(bytes: Buffer): void {
    if (!this.server) return;
    this.unanswered = undefined;
    const response = responseFromWire(envoyMethod().responseDeserialize(bytes));
    const passed = response && this.server.kept.sent(response);
    if (!this.envoy.call.write(passed === response ? bytes : Buffer.from(responseBytes(passed!))))
      this.server.call.pause();
  }

  /** A server without a leader can issue no certificate, and that of a rebuilt datacenter knows no token until the restore. */
  private async lost(question: Question, status: Status): Promise<void> {
    const { stored } = this;
    const isDenied = status.code === RpcStatus.PERMISSION_DENIED;
    if (isDenied) this.server?.kept.drop();
    this.leaveServer();
    if (isDenied || !this.unanswered || !stored.peek(question)) return this.fail(status);
    const lacksLeader = this.view.isUnconfirmed && status.code !== RpcStatus.UNAUTHENTICATED;
    const found =
      (await stored.rule.isOutage(question)) || lacksLeader ? stored.peek(question) : stored.former?.peek(question);
    if (!this.fromStore && !this.serve(found)) this.fail(status);
  }

  /** A server can also be silent in an outage. As soon as one is reachable, Envoy must reconnect to try it. */
  private async watch(question: Question): Promise<void> {
    const { stored, clock } = this;
    const { signal } = this.ended;
    while (!signal.aborted) {
      const wasServing = this.fromStore !== undefined;
      await (wasServing && stored.outage.isSuspected
        ? stored.outage.over(CHECK_MS, signal)
        : sleep(clock, CHECK_MS, signal));
      if (wasServing && !((await stored.rule.isOutage(question)) && stored.peek(question))) return this.fail(RECONNECT);
      const isNew = this.unanswered?.every(({ initialVersions }) => initialVersions.size === 0);
      if (isNew && this.view.isUnconfirmed) this.serve(stored.peek(question));
      else if (this.unanswered) this.serveDuringOutage(question);
      else this.server?.kept.refresh();
    }
  }

  private serveDuringOutage(question: Question): boolean {
    return this.stored.outage.hasBegun && this.serve(this.stored.peek(question));
  }

  /** Returns whether the stream now gets the stored configuration. */
  private serve(found: Recalled | undefined): boolean {
    const { unanswered } = this;
    if (!found || !unanswered) return false;
    this.leaveServer();
    this.unanswered = undefined;
    this.fromStore = new DeltaStream();
    this.fromStore.replace(resourcesIn(found.value as string));
    this.envoy.call.resume();
    for (const request of unanswered) this.respond(this.fromStore, request);
    return true;
  }

  /** The agent removes nothing, because only a server knows what no longer exists. */
  private respond(stream: DeltaStream, request: DeltaRequest): void {
    const { call } = this.envoy;
    if (call.writableEnded) return;
    stream.receive(request);
    if (stream.wantsTooMany(request.kind))
      return this.fail({
        code: RpcStatus.RESOURCE_EXHAUSTED,
        details: `the proxy has subscribed to too many ${request.kind}`,
      });
    for (let response = stream.next(); response; response = stream.next())
      if (!call.write(Buffer.from(responseBytes({ ...response, removed: [] })))) call.pause();
  }

  private guarded(handle: () => void): void {
    try {
      if (!this.ended.signal.aborted) handle();
    } catch (thrown) {
      this.fail({ code: RpcStatus.INTERNAL, details: messageOf(thrown) });
    }
  }

  private leaveServer(): void {
    const { server } = this;
    this.server = undefined;
    server?.kept.end();
    server?.call.cancel();
  }

  private fail({ code, details }: Status): void {
    if (this.ended.signal.aborted) return;
    this.close();
    this.envoy.call.emit('error', { code, details });
  }

  private close(): void {
    this.unanswered = undefined;
    this.leaveServer();
    this.ended.abort(RECONNECT);
  }
}
