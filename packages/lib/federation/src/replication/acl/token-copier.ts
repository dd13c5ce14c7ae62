import { fingerprintOf, ownerOf, type ObjectEntry, type Token } from '@tribune/acl';
import type { View } from '@tribune/state-store';
import { DEFAULT_NAME } from '@tribune/tenancy';
import { copiedFrom } from '../kv/copier-collaborators';
import type { PrimarySource } from '../primary/primary-source';
import type { ServerWrites } from '../server-writes';
import { linkedEntries, ownEntry, type ShownToken } from './shown-token';

/** Copies tokens from the primary with their roles and policies. Each token reads itself, so this needs no replication token. */
export class TokenCopier {
  constructor(
    readonly primary: PrimarySource,
    private readonly view: View,
    private readonly writes: ServerWrites,
  ) {}

  /** Returns for each secret whether the primary has such a global token. Rejects if another cluster has responded. */
  async copy(secrets: readonly string[]): Promise<readonly boolean[]> {
    await this.primary.noteOwnObjects();
    const { revision } = this.view;
    const [answers] = await Promise.all([Promise.all(secrets.map((one) => this.ask(one))), this.primary.verifyAcls()]);
    const tokens = answers.filter((shown) => shown !== undefined);
    const linked = tokens.flatMap((shown) => linkedEntries(shown, this.view.tables));
    // A token must not be used before the policy that denies it something has arrived.
    for (const entry of linked) await this.store(entry, revision);
    await Promise.all(tokens.map((shown) => this.store(ownEntry(shown), revision)));
    return answers.map((shown) => shown !== undefined);
  }

  private async ask(secret: string): Promise<ShownToken | undefined> {
    const path = `/v1/acl/token/self?expanded${this.writes.hasTenants ? '&tenants' : ''}` as const;
    const { status, body } = await this.primary.remote.ask({ method: 'GET', path, token: secret });
    if (status === 403) return undefined;
    if (status !== 200) throw new Error(body);
    const shown = JSON.parse(body) as ShownToken;
    // Other partitions exist only in the primary datacenter.
    return shown.Local || ownerOf(shown).partition !== DEFAULT_NAME ? undefined : shown;
  }

  /** What was written here after the request may be newer than its response. */
  private async store(entry: ObjectEntry, askedAt: number): Promise<void> {
    const present = this.view.tables.entries.get(entry.kind, entry.name);
    if (present && this.primary.isOwn(present)) return;
    if (present && (present.modifyIndex > askedAt || this.contentOf(present) === this.contentOf(entry))) return;
    const command = { type: 'entry-set', ...entry, cas: present?.modifyIndex ?? 0 } as const;
    await this.writes.ask(command, copiedFrom(this.primary.datacenter));
  }

  /** An object keeps its hash when a linked one is deleted, but the primary no longer shows the link. */
  private contentOf(entry: ObjectEntry): string {
    const { Policies = [], Roles = [] } = JSON.parse(entry.value) as Partial<Token>;
    return [fingerprintOf(this.view.tables, entry).Version, ...[...Policies, ...Roles].map(({ ID }) => ID)].join();
  }
}
