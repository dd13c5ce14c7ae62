import type { AccessControl, Grant } from '@tribune/acl';
import { latestEntryIndex, type ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { Contention } from './contention';
import { Fence } from './fence';
import { StateError } from './state-error';
import { Writes, type Requester } from './writes';

/** An attempt fails only if another client has changed a related entry at the same time. */
const ATTEMPTS_MAX = 20;

export interface EntryWrite {
  readonly name: StoredName;
  /** JSON text; undefined deletes the entry. */
  readonly value?: string;
  /** The entry is deleted when this session ends. */
  readonly session?: string;
  /** Only if the entry still has this index; 0: only if there is none. Otherwise the write is planned again. */
  readonly cas?: number;
}

type Plan = (tables: ReadTables, grant: Grant) => EntryWrite | undefined;

/** Writes entries with rules that involve other entries, such as unique names. */
export class EntryWrites {
  private readonly contentions = new Map<string, Contention>();

  constructor(
    private readonly writes: Writes,
    private readonly fence: Fence,
    private readonly access: AccessControl,
  ) {}

  /**
   * `plan` validates against the current state and returns the write, or undefined for none. It runs again if an entry of a
   * `related` kind has changed since. The servers check what the token may write; `plan` does, too, if it can fail for other reasons or
   * find nothing to write, as that would tell something about the entries.
   */
  async write(kind: string, plan: Plan, by: Requester, related: readonly string[] = [kind]): Promise<void> {
    let contention = this.contentions.get(kind);
    if (!contention) this.contentions.set(kind, (contention = new Contention()));
    const attempt = (): Promise<boolean> => this.attempt(kind, plan, by, related);
    if (!contention.isContended && (await attempt())) return;
    await contention.inTurn(async () => {
      for (let count = 0; count < ATTEMPTS_MAX; count++) if (await attempt()) return;
      throw new StateError({ code: 'OVERLOADED' }, `too many writes of ${kind} entries at the same time`);
    });
  }

  /** Returns false if a related entry changed between the plan and the write. */
  private async attempt(kind: string, plan: Plan, by: Requester, related: readonly string[]): Promise<boolean> {
    const topics = related.map((of) => ({ kind: 'entries', of }) as const);
    const { value: planning } = await this.fence.read(topics, false, async (tables) => {
      // The token is resolved after the fence, which brings every acknowledged change of it.
      const resolved = this.access.resolve(by.token);
      const grant = resolved instanceof Promise ? await resolved : resolved;
      const since = latestEntryIndex(tables, related);
      const planned = plan(tables, grant);
      if (!planned) return undefined;
      const { name, value, session, cas } = planned;
      const condition = { kind, name, cas, unchanged: { kinds: related, since } };
      return value === undefined
        ? ({ type: 'entry-delete', ...condition } as const)
        : ({ type: 'entry-set', ...condition, value, session } as const);
    });
    const command = await planning;
    return !command || this.writes.ask(command, by);
  }
}
