import { Inject, Injectable, type OnModuleDestroy } from '@nestjs/common';
import { sleep, type Clock, type Startable } from '@tribune/platform';
import type { CatalogApiOptions } from '../wiring/options';
import { CLOCK, OPTIONS } from '../wiring/tokens';

/** Without a leader, what the parts have asked takes seconds, so a stop waits only this long for all of them. */
const STOP_MS = 500;

/** What the agent does in the background while the API listens. Each module adds its parts. */
@Injectable()
export class OwnWork implements OnModuleDestroy {
  readonly parts: Startable[] = [];

  constructor(
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** Of several processes of an agent, only the first does this work. */
  async start(): Promise<void> {
    const { isReplica, copy } = this.options;
    if (!isReplica && !copy?.index) for (const part of this.parts) await part.start();
  }

  async onModuleDestroy(): Promise<void> {
    await Promise.race([Promise.all(this.parts.map((part) => part.stop())), sleep(this.clock, STOP_MS)]);
  }
}
