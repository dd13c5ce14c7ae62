import { once } from 'node:events';
import { sleep, type Clock } from '@tribune/platform';
import type { PeerCall, PeerMessage } from '@tribune/protocol';
import type { View, WatchKey } from '@tribune/state-store';
import { Imports, type ImportChange } from './imports';
import type { IncomingMessages } from './incoming-messages';
import type { OwnExports } from './own-exports';
import { PeerSession, type HeardResource, type OwnResource, type Role, type SentMessage } from './session';

/** Milliseconds. */
const TICK_MS = 1_000;
/** Between two looks at what has changed: a service with many instances changes often, and is sent as a whole. */
const EXPORT_PAUSE_MS = 200;
/** No row says which servers vote, so their addresses are polled. */
const SERVERS_MS = 15_000;
/** For the other side to read that the peering is deleted. */
const FAREWELL_MS = 2_000;
/** A server that drops packets refuses no connection, so the dialer tries the next one after this time. */
const ANSWER_MS = 10_000;
/** A listed service that a stream has not brought after this time will not come. */
const COMPLETE_MS = 30_000;

export interface StreamPorts {
  readonly view: View;
  readonly clock: Clock;
  /** What this cluster exports now. */
  readonly exports: () => OwnExports;
  /** Further resources, for which no rows tell when they change. */
  readonly servers: () => Promise<readonly OwnResource[]>;
  /** The peer's services were not migrated, and it has not sent them since. */
  readonly areImportsUnknown?: boolean;
  /** Rejects if it was not stored. */
  readonly store: (change: ImportChange) => Promise<void>;
  /** The other side has accepted the stream. */
  readonly opened: () => void;
  /** The other side could not store something. */
  readonly refused: (reason: string) => void;
}

/** `terminated`: the other side has deleted the peering. `deleted`: this one has, and has told it. `ended`: by the other side. */
export type StreamEnd = 'terminated' | 'deleted' | 'ended';

/** One open stream: passes messages between a call, the session and the state. */
export class PeerStream {
  /** When the other side last said something. Milliseconds since the Unix epoch; 0: never. */
  heardMs = 0;
  private readonly closing = new AbortController();
  private readonly imports: Imports;
  private readonly openedMs: number;
  private readonly session: PeerSession;
  private exported: readonly OwnResource[] = [];
  private isDeleted = false;
  private isAnswered = false;

  constructor(
    private readonly call: PeerCall,
    private readonly messages: IncomingMessages,
    private readonly role: Role,
    private readonly ports: StreamPorts,
  ) {
    this.openedMs = ports.clock.monotonicMs();
    this.imports = new Imports(ports.areImportsUnknown);
    this.session = new PeerSession(role, this.openedMs);
  }

  /** Until the stream ends. Rejects if it fails. */
  async run(): Promise<StreamEnd> {
    const unfollow = this.followRestores();
    try {
      this.send(this.session.begin());
      void this.beat();
      for (const loop of [this.export(), this.pollServers()]) loop.catch((error: Error) => this.abandon(error));
      for (;;) {
        const message = await this.messages.next();
        if (!message) return this.isTold ? 'deleted' : 'ended';
        this.isAnswered = true;
        // Nothing more is stored for a peering that is deleted here.
        if (!this.isDeleted && (await this.hear(message))) return 'terminated';
      }
    } catch (error) {
      if (this.isTold) return 'deleted';
      throw error;
    } finally {
      unfollow();
      this.closing.abort();
    }
  }

  /** Tells the other side that the peering does not exist any more. */
  delete(): void {
    if (this.isDeleted) return;
    this.isDeleted = true;
    this.send([{ terminated: {} }]);
    // Consul waits for the end of the connection.
    this.ports.clock.setTimer(FAREWELL_MS, () => this.messages.close());
  }

  /** Whether the other side knows that the peering is deleted: it was there when it was told. */
  private get isTold(): boolean {
    return this.isDeleted && this.isAnswered;
  }

  /** Ends it with this error. */
  fail(problem: Error): void {
    this.messages.close(problem);
  }

  /** True if the peering is over. */
  private async hear(message: PeerMessage): Promise<boolean> {
    const { clock, opened, refused } = this.ports;
    if (this.heardMs === 0) opened();
    this.heardMs = clock.wallMs();
    const {
      answers = [],
      resource,
      isTerminated,
      refusal,
      violation,
    } = this.session.hear(message, clock.monotonicMs());
    if (violation !== undefined) throw new Error(violation);
    if (refusal !== undefined) refused(refusal);
    if (resource) await this.take(resource);
    if (!isTerminated && clock.monotonicMs() - this.openedMs > COMPLETE_MS)
      for (const change of this.imports.stopWaiting()) await this.ports.store(change);
    this.send(answers);
    return isTerminated === true;
  }

  /** The other side does not repeat what was not stored, so the stream ends, and the next one begins with everything. */
  private async take(resource: HeardResource): Promise<void> {
    try {
      for (const change of this.imports.take(resource)) await this.ports.store(change);
    } catch (error) {
      this.send([this.session.answer(resource, (error as Error).message)]);
      throw error;
    }
    this.send([this.session.answer(resource)]);
  }

  private async beat(): Promise<void> {
    const { clock } = this.ports;
    const { signal } = this.closing;
    for (; !signal.aborted; await sleep(clock, TICK_MS, signal)) {
      const { sent, isSilent } = this.session.tick(clock.monotonicMs());
      this.send(sent);
      if (isSilent) this.fail(new Error('the peer has been silent for two minutes'));
      if (this.role.kind === 'dialer' && !this.isAnswered && clock.monotonicMs() - this.openedMs >= ANSWER_MS)
        this.fail(new Error('the peer has not answered within ten seconds'));
    }
  }

  private async export(): Promise<void> {
    const { clock, exports, servers } = this.ports;
    const { signal } = this.closing;
    while (!signal.aborted && !this.isDeleted) {
      const further = await servers();
      const { resources, watch, changesAfterMs = Infinity } = exports();
      const changed = this.change(watch, changesAfterMs);
      this.exported = resources;
      this.publish(further);
      // A peer that reads slowly gets fewer changes, not more and more of them later.
      if (this.call.writableNeedDrain) await once(this.call, 'drain', { signal });
      await sleep(clock, EXPORT_PAUSE_MS, signal);
      await changed;
    }
  }

  private async pollServers(): Promise<void> {
    const { clock, servers } = this.ports;
    const { signal } = this.closing;
    for (;;) {
      await sleep(clock, SERVERS_MS, signal);
      if (signal.aborted || this.isDeleted) return;
      this.publish(await servers());
    }
  }

  private publish(servers: readonly OwnResource[]): void {
    this.send(this.session.export([...servers, ...this.exported]));
  }

  /** The other side sends each resource once, so only a new stream replaces the imports that a backup has brought. */
  private followRestores(): () => void {
    const { view } = this.ports;
    const { floor } = view.tables.indexes;
    const check = (): void => {
      if (view.tables.indexes.floor !== floor) this.abandon(new Error('a backup was restored here'));
    };
    return view.follow(check, ['indexes']);
  }

  private abandon(problem: Error): void {
    if (!this.closing.signal.aborted) this.fail(problem);
  }

  /** Resolves after the next change of these rows, or after this time. */
  private change(watch: readonly WatchKey[], withinMs: number): Promise<void> {
    const { view, clock } = this.ports;
    return sleep(clock, withinMs, this.closing.signal, (wake) => view.park(watch, wake));
  }

  private send(messages: readonly SentMessage[]): void {
    if (this.closing.signal.aborted) return;
    for (const message of messages) this.call.write(message);
  }
}
