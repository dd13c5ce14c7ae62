import type * as ConfigEntryModule from '@tribune/config-entry';
import { eventLoopTurns, sleep, SLICE_MS } from '@tribune/platform';
import { frozenTables, type EntryRow } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { RetriedDuty } from './retried-duty';

/** Without any of these there is nothing to do. */
const KINDS = ['api-gateway', 'bound-api-gateway', 'http-route', 'tcp-route'];
/**
 * Between two rounds. A change after a rest is answered at once: its status is then in the log before the client reads the entry
 * for a check-and-set.
 */
const GATHER_MS = 20;

/** Keeps the status of API gateways and their routes, and what is bound to what, as the other entries demand. */
export class BindApiGateways extends RetriedDuty {
  readonly name = 'bind-api-gateways';
  private stopWaiting: () => void = () => undefined;

  override end(): void {
    super.end();
    this.stopWaiting();
  }

  /** Ends with the term, or when a write fails. */
  protected async attempt(isOver: () => boolean): Promise<string | undefined> {
    while (!isOver()) {
      const isNeeded = KINDS.some((kind) => this.duty.view.tables.entries.ofKind(kind).length > 0);
      // Loaded only when there are gateways, to keep the start fast.
      const rules = isNeeded ? (require('@tribune/config-entry') as typeof ConfigEntryModule) : undefined;
      // Its own writes are changes too, so the result is checked once more.
      const change = this.nextChange(rules?.API_GATEWAY_KINDS ?? KINDS);
      const reason = rules && (await this.bind(rules, isOver));
      if (reason !== undefined) return reason;
      await sleep(this.duty.clock, GATHER_MS);
      await change;
    }
    return undefined;
  }

  private nextChange(kinds: readonly string[]): Promise<void> {
    this.stopWaiting();
    return new Promise((resolve) => {
      const cancel = this.duty.view.park(
        kinds.map((kind) => `entries/${kind}`),
        resolve,
      );
      this.stopWaiting = () => {
        cancel();
        resolve();
      };
    });
  }

  private async bind(
    { bindApiGateways, entriesIn, textOf }: typeof ConfigEntryModule,
    isOver: () => boolean,
  ): Promise<string | undefined> {
    const { clock, view } = this.duty;
    // Only for this round: a copy keeps every row in memory that is changed or deleted meanwhile.
    const { entries } = frozenTables(view.tables);
    let startMs = clock.monotonicMs();
    for (const { kind, name, entry } of bindApiGateways(entriesIn(entries), new Date(clock.wallMs()).toISOString())) {
      if (isOver()) return undefined;
      const reason = await this.write(entries.get(kind, name), { kind, name, value: entry && textOf(entry) });
      if (reason !== undefined) return reason;
      if (clock.monotonicMs() - startMs < SLICE_MS) continue;
      await eventLoopTurns.next();
      startMs = clock.monotonicMs();
    }
    return undefined;
  }

  /** Without a value the entry is deleted. If a client has changed it since `row` was read, the next round decides. */
  private async write(
    row: EntryRow | undefined,
    { kind, name, value }: { readonly kind: string; readonly name: StoredName; readonly value: string | undefined },
  ): Promise<string | undefined> {
    if (value === row?.value) return undefined;
    const where = { kind, name, cas: row?.modifyIndex ?? 0 };
    const result = await this.duty.propose(
      value === undefined ? { type: 'entry-delete', ...where } : { type: 'entry-set', ...where, value },
      'status of the API gateways',
    );
    return result.kind === 'applied' ? undefined : result.reason;
  }
}
