import { EventEmitter, once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import type { Api } from '../scale/api';

const RETRY_MS = 500;
const WAIT_MS_MAX = 120_000;

interface Watch {
  readonly api: Api;
  readonly service: string;
  body: string;
}

/** Each client follows the instances of each service with a blocking query. */
export class Watchers {
  /** It counts the blocking queries that have failed so far. */
  failed = 0;
  private isStopped = false;
  private readonly watches: readonly Watch[];
  private readonly responses = new EventEmitter();

  constructor(clients: readonly Api[], services: readonly string[]) {
    this.watches = clients.flatMap((api) => services.map((service) => ({ api, service, body: '' })));
    for (const watch of this.watches) void this.follow(watch);
  }

  /** Resolves when each client's last response about the service contains the text. */
  async allSee(service: string, text: string): Promise<void> {
    const signal = AbortSignal.timeout(WAIT_MS_MAX);
    try {
      for (const watch of this.watches.filter((one) => one.service === service))
        while (!watch.body.includes(text)) await once(this.responses, service, { signal });
    } catch (cause) {
      throw new Error(`Not all watchers of ${service} have seen ${text}, and ${this.failed} queries failed.`, {
        cause,
      });
    }
  }

  /** The open queries end with their agents. */
  stop(): void {
    this.isStopped = true;
  }

  private async follow(watch: Watch): Promise<void> {
    for (let index = '0'; !this.isStopped;) {
      const reply = await watch.api.send('GET', `/health/service/${watch.service}?passing&index=${index}`);
      if (reply.status === 200) {
        [index, watch.body] = [reply.index, reply.body];
        this.responses.emit(watch.service);
      } else {
        this.failed++;
        await pause(RETRY_MS);
      }
    }
  }
}
