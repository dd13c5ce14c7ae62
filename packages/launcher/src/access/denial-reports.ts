import type { Agent } from 'node:http';
import { ANONYMOUS_SECRET, DenialLog, LACKS_PER_TOKEN_MAX, type Lack } from '@tribune/acl';
import { askJson } from '@tribune/pipeline/forwarding';
import { BoundedMap, type Clock, type Timer } from '@tribune/platform';
import { localName, tenantOf } from '@tribune/tenancy';

/** The lacks of this time go into one report. */
const DELAY_MS = 1_000;
/** Thousands of agents report to three servers, so a lack that repeats is reported only this often. */
const REPEAT_MS = 60_000;
const WAITING_TOKENS_MAX = 64;

/**
 * Tells a server what a client agent has denied or filtered out itself. Each report is sent with the token that it is about, so
 * nobody can make one up for another token. One that fails is lost.
 */
export class DenialReports {
  private readonly reported = new DenialLog(REPEAT_MS);
  private readonly waiting = new BoundedMap<string, readonly Lack[]>({ sizeMax: WAITING_TOKENS_MAX });
  private timer: Timer | undefined;
  private isClosed = false;

  constructor(
    private readonly servers: Agent,
    private readonly clock: Clock,
  ) {}

  readonly noteLacks = (secret: string, lacks: readonly Lack[]): void => {
    const news = this.reported.note(secret, lacks, this.clock.monotonicMs());
    if (news.length === 0) return;
    const refusalsLast = [...(this.waiting.get(secret) ?? []), ...news].sort(
      (a, b) => Number(b.isFiltered) - Number(a.isFiltered),
    );
    this.waiting.set(secret, refusalsLast.slice(-LACKS_PER_TOKEN_MAX));
    if (!this.timer) this.schedule();
  };

  close(): void {
    this.isClosed = true;
    this.timer?.cancel();
    this.waiting.clear();
  }

  private schedule(): void {
    const isNeeded = this.waiting.size > 0 && !this.isClosed;
    this.timer = isNeeded ? this.clock.setTimer(DELAY_MS, () => void this.send()) : undefined;
  }

  private async send(): Promise<void> {
    const reports = [...this.waiting];
    this.waiting.clear();
    await Promise.allSettled(
      reports.map(([secret, lacks]) =>
        askJson(this.servers, {
          method: 'POST',
          path: '/v1/internal/acl/denials',
          token: secret || ANONYMOUS_SECRET,
          body: lacks.map(lackJson),
        }),
      ),
    );
    this.schedule();
  }
}

function lackJson({ resource, permission, name, isPrefix, isFiltered }: Lack): object {
  const { partition, namespace } = tenantOf(name);
  const about = { Name: localName(name), Partition: partition, Namespace: namespace };
  return { Resource: resource, Permission: permission, ...about, Prefix: isPrefix, Filtered: isFiltered };
}
