import { TENANCY } from '@tribune/model';
import { sleep, type Clock, type Startable } from '@tribune/platform';
import type { StateApi } from '@tribune/protocol';
import { hasTenants, isTenancySwitch, type View } from '@tribune/state-store';
import type { Tenancy } from '@tribune/tenancy';
import type { StoredAnswers } from '../stored/stored-answers';

/** Keeps the switch across restarts, for an agent that starts while no server answers. */
export interface SwitchMemory {
  read(): boolean;
  write(isOn: boolean): void;
}

export interface TenancySwitchCollaborators {
  readonly view: View;
  readonly state: Pick<StateApi, 'readFence'>;
  readonly clock: Clock;
  /** @default nothing is kept */
  readonly memory?: SwitchMemory | undefined;
  /** Only a client agent has them. */
  readonly stored?: Pick<StoredAnswers, 'outage' | 'hadTenants'> | undefined;
  /** An agent in an admin partition cannot work without tenants, so it need not ask. @default false */
  readonly isAlwaysOn?: boolean;
  /** The configuration asks for tenants, so the first leader is about to turn the switch on. @default false */
  readonly isExpected?: boolean;
}

export const SWITCH_TOPICS = [{ kind: 'entries', of: TENANCY.kind }] as const;
const RETRY_MS = 250;
/** A request waits at most this long for the servers to confirm that the switch is off. */
const CONFIRM_MS = 2_000;

/** The switch for namespaces and admin partitions, as this agent knows it. Each request takes its position from here. */
export class TenancySwitch implements Tenancy, Startable {
  hasTenants = false;
  /** Whether the view has received the switch since the start. */
  isKnown = false;
  /** The switch was on before the start, and the view may be too old to show that. */
  private isRemembered = false;
  private unfollow: (() => void) | undefined;
  private running = new AbortController();
  private readonly listeners = new Set<() => void>();

  constructor(private readonly collaborators: TenancySwitchCollaborators) {}

  /** Whether the switch is off only because this agent has no state yet, such as a server that has lost its disk. */
  get isUndecided(): boolean {
    return !this.hasTenants && (!this.isKnown || this.collaborators.view.revision === 0);
  }

  /** The cluster before this one had tenants, so requests that its stored answers can serve are parsed with them. */
  get hadTenants(): boolean {
    return this.collaborators.stored?.hadTenants === true;
  }

  async start(): Promise<void> {
    const { view, memory } = this.collaborators;
    const { signal } = (this.running = new AbortController());
    this.isRemembered = memory?.read() ?? false;
    this.unfollow = view.follow((_, deltas) => deltas.some(isTenancySwitch) && this.update(), ['entries']);
    this.update();
    void this.subscribe(signal);
    void this.verifyMemory(signal);
  }

  async stop(): Promise<void> {
    this.running.abort();
    this.unfollow?.();
    this.hasTenants = this.isKnown = false;
  }

  /** Calls the listener after each change of {@link hasTenants}, until the returned function is called. */
  follow(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  }

  /** Waits until {@link hasTenants} reflects every acknowledged write, or gives up if no leader answers in time. Never rejects. */
  async confirm(): Promise<void> {
    const { clock, isExpected } = this.collaborators;
    // Stale reads would each wait during an outage.
    if (this.collaborators.stored?.outage.isCertain) return;
    const waiting = new AbortController();
    const confirmed = isExpected ? this.enabled(waiting.signal) : this.catchUp();
    await Promise.race([confirmed, sleep(clock, CONFIRM_MS, waiting.signal)]);
    waiting.abort();
  }

  private enabled(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      if (this.hasTenants) resolve();
      else signal.addEventListener('abort', this.follow(resolve));
    });
  }

  /** A partial view drops topics that nobody reads, so this read lasts until the stop. */
  private async subscribe(signal: AbortSignal): Promise<void> {
    const { view, clock } = this.collaborators;
    const stopped = new Promise((resolve) => signal.addEventListener('abort', resolve, { once: true }));
    while (!signal.aborted) {
      try {
        await view.withTopics(SWITCH_TOPICS, () => {
          this.isKnown = !signal.aborted;
          return stopped;
        });
      } catch {
        await sleep(clock, RETRY_MS, signal);
      }
    }
  }

  private async verifyMemory(signal: AbortSignal): Promise<void> {
    while (this.isRemembered && !signal.aborted) {
      if ((await this.catchUp()) && !signal.aborted) {
        this.isRemembered = false;
        return this.update();
      }
      await sleep(this.collaborators.clock, RETRY_MS, signal);
    }
  }

  /** Resolves with whether the view is current. */
  private async catchUp(): Promise<boolean> {
    const { view, state } = this.collaborators;
    try {
      const fence = await state.readFence();
      if (fence.kind !== 'confirmed') return false;
      await view.withTopics(SWITCH_TOPICS, () => view.atLeast(fence.revision));
      return true;
    } catch {
      return false;
    }
  }

  private update(): void {
    const { view, memory, isAlwaysOn = false } = this.collaborators;
    const isStored = hasTenants(view.tables);
    if (isStored) this.isRemembered = false;
    const isOn = isStored || this.isRemembered || isAlwaysOn;
    if (isOn === this.hasTenants) return;
    this.hasTenants = isOn;
    memory?.write(isOn);
    for (const listener of this.listeners) listener();
  }
}
