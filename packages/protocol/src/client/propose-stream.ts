import type { ServiceError } from '@grpc/grpc-js';
import type { Clock, Timer } from '@tribune/platform';
import type { Origin } from '../api/origin';
import type { ProposeResult } from '../api/state';
import { callDirectly } from '../grpc/direct-stream';
import type { Received, StateProto } from '../grpc/messages';
import { proposeResultFromWire } from '../grpc/state-wire';
import type { ChosenServer } from './server-choice';

/** A command that waits for its result. */
export interface Proposal {
  readonly command: Uint8Array;
  /** The access token of the request; '' if it has none. */
  readonly token: string;
  readonly origin: Origin;
  readonly resolve: (result: ProposeResult) => void;
  /** Monotonic time at which it was submitted. */
  readonly sinceMs: number;
}

export interface ProposeStreamEvents {
  /** The server has accepted the stream: commands can be sent. */
  opened(): void;
  /** The server is stopping; it still answers pending commands. */
  leaving(): void;
  /** More can be sent, after `send` has returned false. */
  drained(): void;
  /** The stream has ended. If it was never open, nothing was sent. */
  closed(wasOpen: boolean): void;
  settled(proposal: Proposal): void;
}

/** If a server does not accept the stream within this time, another one is used. */
const OPEN_TIMEOUT_MS = 2_000;

/** A Propose stream. If it breaks, commands without an answer have the result `unknown`. */
export class ProposeStream {
  private readonly inFlight = new Map<string, Proposal>();
  private readonly call: ReturnType<ChosenServer['stub']['propose']>;
  private readonly openTimer: Timer;
  private graceTimer: Timer | undefined;
  private nextId = 1;
  private state: 'connecting' | 'open' | 'retired' | 'closed' = 'connecting';

  constructor(
    readonly server: ChosenServer,
    private readonly clock: Clock,
    private readonly events: ProposeStreamEvents,
  ) {
    this.call = server.stub.propose(server.metadata);
    callDirectly(this.call);
    this.openTimer = clock.setTimer(OPEN_TIMEOUT_MS + server.patienceMs, () =>
      this.close('the server does not answer'),
    );
    this.call.on('metadata', () => this.open());
    this.call.on('data', ({ results, closing }: Received<StateProto['ProposeResults']>) => {
      for (const result of results) this.settle(String(result.id), proposeResultFromWire(result));
      if (closing) this.events.leaving();
    });
    this.call.on('drain', () => this.events.drained());
    // The text of the error begins with a status code, and `UNAVAILABLE` would say that nothing was executed.
    this.call.on('error', ({ details }: ServiceError) => this.close(`the server was lost: ${details}`));
    this.call.on('end', () => this.close('the server ended the stream'));
  }

  get isOpen(): boolean {
    return this.state === 'open';
  }

  /** Sends one message. False if nothing more must be sent until `drained`. */
  send(batch: readonly Proposal[]): boolean {
    const proposals = batch.map((proposal) => {
      const id = this.nextId++;
      this.inFlight.set(String(id), proposal);
      const { command, token, origin } = proposal;
      return { id, command, token: token || undefined, ...origin, message: origin.message || undefined };
    });
    return this.call.write({ proposals });
  }

  /** Sends nothing more, and waits up to `graceMs` for pending answers. */
  retire(graceMs: number): void {
    if (this.state === 'connecting') return this.close('no longer needed');
    if (this.state !== 'open') return;
    this.state = 'retired';
    this.call.end();
    this.graceTimer = this.clock.setTimer(graceMs, () => this.close('leadership lost while the write was under way'));
  }

  close(reason: string): void {
    if (this.state === 'closed') return;
    const wasOpen = this.state !== 'connecting';
    this.state = 'closed';
    this.openTimer.cancel();
    this.graceTimer?.cancel();
    this.call.cancel();
    for (const id of [...this.inFlight.keys()]) this.settle(id, { kind: 'unknown', reason });
    this.events.closed(wasOpen);
  }

  private open(): void {
    if (this.state !== 'connecting') return;
    this.openTimer.cancel();
    this.state = 'open';
    this.events.opened();
  }

  private settle(id: string, result: ProposeResult): void {
    const proposal = this.inFlight.get(id);
    if (!proposal) return;
    this.inFlight.delete(id);
    this.events.settled(proposal);
    proposal.resolve(result);
  }
}
