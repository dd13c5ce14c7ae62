import {
  ACL_KINDS,
  ANONYMOUS_SECRET,
  builtinPolicy,
  entryKey,
  fingerprintOf,
  FINGERPRINTS_MAX,
  outdatedCopies,
  policySet,
  tokenOf,
  tokenWithSecret,
  type CopyVerdict,
} from '@tribune/acl';
import { NAMESPACE } from '@tribune/model';
import { declareSize, eventLoopTurns } from '@tribune/platform';
import type { EntryRow, View } from '@tribune/state-store';
import { copiedFrom } from '../kv/copier-collaborators';
import { isLocal } from '../primary/correction';
import type { ServerWrites } from '../server-writes';
import type { Exceptions } from './copy-trust';
import type { TokenCopier } from './token-copier';

const KINDS = [ACL_KINDS.token, ACL_KINDS.role, ACL_KINDS.policy, NAMESPACE];
const COMPARED_ROWS = declareSize({ name: 'federation.comparedRows', default: FINGERPRINTS_MAX, min: 4 });
const COMPARISONS_AT_ONCE = declareSize({ name: 'federation.comparisonsAtOnce', default: 8, min: 1 });
const TOKENS_AT_ONCE = declareSize({ name: 'federation.comparedTokens', default: 64, min: 2 });
/** A token can lose its link to the policy for which it was fetched. Another one is tried then. */
const PASSES_MAX = 3;

/** Makes the ACL copies of a secondary like their originals, without replication. */
export class CopyComparison {
  constructor(
    private readonly copier: TokenCopier,
    private readonly view: View,
    private readonly writes: ServerWrites,
  ) {}

  /** Rejects unless the primary responds. */
  reach(): Promise<void> {
    return this.copier.primary.verifyAcls();
  }

  /**
   * Returns what remains unconfirmed, such as a changed policy that no global token has. If the primary cannot compare, each global
   * token must be fetched, which can take long, so `reviewLocalTokens` runs meanwhile.
   */
  async run(reviewLocalTokens: () => Promise<void>): Promise<Exceptions> {
    await this.copier.primary.noteOwnObjects();
    await this.reach();
    if (!tokenWithSecret(this.view.tables, ANONYMOUS_SECRET)) await this.copier.copy([ANONYMOUS_SECRET]);
    let differing = await this.compare(KINDS.flatMap((kind) => this.copiesOf(kind)));
    for (let pass = 0; differing?.length && pass < PASSES_MAX; pass++) {
      const tokens = await this.tokensFor(differing);
      if (tokens.length === 0) break;
      await this.fetch(tokens);
      differing = await this.compare(this.present(differing));
    }
    if (differing) return { outdated: differing };
    await Promise.all([reviewLocalTokens(), this.fetch(this.copiesOf(ACL_KINDS.token))]);
    // Without a comparison, what an earlier one has found still holds.
    return { outdated: outdatedCopies(this.view.tables), omitsLocalTokens: true };
  }

  private copiesOf(kind: string): readonly EntryRow[] {
    const isCopy = (row: EntryRow): boolean =>
      !isLocal(row) && !builtinPolicy(row.name) && !this.copier.primary.isOwn(row);
    return this.view.tables.entries.ofKind(kind).filter(isCopy);
  }

  private present(rows: readonly EntryRow[]): readonly EntryRow[] {
    return rows.flatMap(({ kind, name }) => this.view.tables.entries.get(kind, name) ?? []);
  }

  /** Deletes the copies whose originals are gone, and returns those that differ. Consul and 0.4.0 cannot compare any. */
  private async compare(rows: readonly EntryRow[]): Promise<readonly EntryRow[] | undefined> {
    if (this.copier.primary.remote.isOfConsul) return undefined;
    const verdicts: CopyVerdict[] = [];
    for (const batches of COMPARISONS_AT_ONCE.batches(COMPARED_ROWS.batches(rows)))
      for (const answer of await Promise.all(batches.map((batch) => this.verdictsOn(batch)))) {
        if (!answer) return undefined;
        verdicts.push(...answer);
      }
    const having = (verdict: CopyVerdict): readonly EntryRow[] => rows.filter((_, at) => verdicts[at] === verdict);
    await this.delete(having('missing'));
    return having('changed');
  }

  private async verdictsOn(rows: readonly EntryRow[]): Promise<readonly CopyVerdict[] | undefined> {
    await eventLoopTurns.next();
    const body = rows.map((row) => fingerprintOf(this.view.tables, row));
    const answer = await this.copier.primary.remote.ask({
      method: 'POST',
      path: '/v1/internal/acl/compare',
      token: '',
      body,
    });
    // A primary that refuses the request, for whatever reason, still lets each token read itself.
    return answer.status === 200 ? (JSON.parse(answer.body) as CopyVerdict[]) : undefined;
  }

  /** Returns the global tokens whose responses contain these objects: one for each, if there is any. */
  private async tokensFor(rows: readonly EntryRow[]): Promise<readonly EntryRow[]> {
    const chosen = new Set(rows.filter(({ kind }) => kind === ACL_KINDS.token));
    const wanted = new Set(rows.filter((row) => !chosen.has(row)).map(({ kind, name }) => entryKey(kind, name)));
    for (const tokens of COMPARED_ROWS.batches(this.copiesOf(ACL_KINDS.token))) {
      if (wanted.size === 0) break;
      for (const token of tokens)
        for (const key of policySet(this.view.tables, tokenOf(token), '').dependsOn)
          if (wanted.delete(key)) chosen.add(token);
      await eventLoopTurns.next();
    }
    return [...chosen];
  }

  /** Fetches these tokens again, and deletes those that the primary lacks. */
  private async fetch(tokens: readonly EntryRow[]): Promise<void> {
    for (const batch of TOKENS_AT_ONCE.batches(tokens)) {
      const exists = await this.copier.copy(batch.map((row) => tokenOf(row).SecretID));
      await this.delete(batch.filter((_, at) => !exists[at]));
    }
  }

  private async delete(rows: readonly EntryRow[]): Promise<void> {
    if (rows.length === 0) return;
    const { primary } = this.copier;
    await primary.verifyAcls();
    const remove = ({ kind, name, modifyIndex: cas }: EntryRow): Promise<boolean> =>
      this.writes.ask({ type: 'entry-delete', kind, name, cas }, copiedFrom(primary.datacenter));
    for (const batch of TOKENS_AT_ONCE.batches(rows)) await Promise.all(batch.map(remove));
  }
}
