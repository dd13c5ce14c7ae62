import { CONSUL_SERVICE_NAME, missingComponents } from '@tribune/model';
import { messageOf, sleep, type Clock, type Logger, type Startable } from '@tribune/platform';
import type { StateApi } from '@tribune/protocol';
import type { View } from '@tribune/state-store';

/** Work that only one server of a datacenter does. */
export interface SingleTask {
  /** Until `signal` aborts: another server may do it now. It rejects only if it cannot go on. */
  run(signal: AbortSignal): Promise<void>;
}

/** How often a server asks whether it is the one, until it gets an answer, and afterwards. Milliseconds. */
const RETRY_MS = 1_000;
const INTERVAL_MS = 5_000;
/** A server that the leader has not heard of for this time is passed over. Milliseconds. */
const SILENCE_MS_MAX = 10_000;

/**
 * Runs tasks on one server of the datacenter: not on the leader if there is another voter, because the first copy of many rows takes
 * time, and would delay its heartbeats. For a moment, two servers can do it: all writes have conditions.
 */
export class SingleTasks implements Startable {
  private stopping: AbortController | undefined;
  private running = Promise.resolve();
  private isAnswered = false;

  constructor(
    private readonly tasks: readonly SingleTask[],
    /** The id of this server. */
    private readonly own: string,
    private readonly collaborators: {
      readonly state: Pick<StateApi, 'raftConfiguration'>;
      /** It tells on which servers the program that runs the tasks has stopped or hangs. @default none does */
      readonly view?: Pick<View, 'tables'>;
      /** A task has rejected. */
      readonly failed: (reason: Error) => void;
      readonly clock: Clock;
      readonly logger: Logger;
    },
  ) {}

  async start(): Promise<void> {
    if (this.stopping || this.tasks.length === 0) return;
    this.stopping = new AbortController();
    this.running = this.follow(this.stopping.signal);
  }

  async stop(): Promise<void> {
    this.stopping?.abort();
    this.stopping = undefined;
    await this.running;
  }

  private async follow(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      if (await this.isChosen()) await this.run(signal);
      await this.pause(signal);
    }
  }

  private pause(signal: AbortSignal): Promise<void> {
    return sleep(this.collaborators.clock, this.isAnswered ? INTERVAL_MS : RETRY_MS, signal);
  }

  private async run(signal: AbortSignal): Promise<void> {
    const term = new AbortController();
    const tasks = Promise.all(this.tasks.map((task) => task.run(term.signal))).catch(this.collaborators.failed);
    while (!signal.aborted && (await this.isChosen())) await this.pause(signal);
    term.abort();
    await tasks;
  }

  private hasApi(id: string): boolean {
    const tables = this.collaborators.view?.tables;
    const node = tables?.nodes.byId(id);
    const meta = node && tables!.services.get(node.node, CONSUL_SERVICE_NAME)?.meta;
    return !missingComponents(meta ?? {}).includes('catalog-api');
  }

  private async isChosen(): Promise<boolean> {
    try {
      const { servers } = await this.collaborators.state.raftConfiguration();
      const present = servers.filter(
        ({ id, voter, health }) => voter && this.hasApi(id) && (health?.lastContactMs ?? 0) < SILENCE_MS_MAX,
      );
      const followers = present.filter(({ leader }) => !leader).map(({ id }) => id);
      const chosen = followers.sort()[0] ?? present[0]?.id;
      this.isAnswered = true;
      return chosen === this.own;
    } catch (error) {
      this.isAnswered = false;
      this.collaborators.logger.debug('the servers of this datacenter are unknown', { reason: messageOf(error) });
      return false;
    }
  }
}
