import { personOf } from '@tribune/acl';
import {
  isSameChange,
  isSameWrite,
  KEY_PROPOSAL,
  keyChangeIn,
  STAGED_KEY,
  type KeyChange,
  type KeyWrite,
} from '@tribune/model';
import { quoteGo } from '@tribune/http-api';
import type { KvOperation, ReadTables, View } from '@tribune/state-store';
import { isUnder, type StoredName } from '@tribune/tenancy';
import type { StoredRules } from './stored-rules';

const SELF = 'a second token has to approve it: this one belongs to its author';

/**
 * Changes of keys that need a second token. Who writes such a key must write what somebody else has proposed, which is how a proposal is
 * approved.
 */
export class Approvals {
  constructor(
    private readonly view: View,
    private readonly rules: StoredRules,
    private readonly access: { readonly isEnabled: boolean },
  ) {}

  /** Why the token with this accessor may not write a key itself. */
  writeProblem(operation: KvOperation, accessor: string): string | undefined {
    const { key } = operation;
    if (!this.areNeeded(key, operation.verb === 'delete-tree')) return undefined;
    const { tables } = this.view;
    // The end of a session could delete it.
    if (operation.verb === 'lock') return `${quoteGo(key)} cannot be locked: its changes need a second token`;
    if (changesNothing(tables, operation)) return undefined;
    if (operation.verb !== 'delete-tree') {
      const wanted = changeBy(tables, operation);
      const staged = changeOf(tables, STAGED_KEY, key, wanted);
      if (staged?.ApprovedBy && staged.Ended === undefined) return undefined;
      const proposal = changeOf(tables, KEY_PROPOSAL, key, wanted);
      if (proposal) return this.isAuthor(proposal, accessor) ? `${quoteGo(key)}: ${SELF}` : undefined;
    }
    return `${quoteGo(key)} changes only with the approval of a second token: propose the new value with 'tribune kv propose'`;
  }

  /**
   * Why a prune may not delete a key. A pipeline prunes whatever its record lists, and one person can add a key to that. So a prune
   * expresses nobody's consent, and counts neither as an approval nor as a proposal.
   */
  pruneProblem(key: StoredName): string | undefined {
    if (!this.areNeeded(key)) return undefined;
    return `a prune cannot delete ${quoteGo(key)}, which needs approval: delete it first with 'tribune kv propose -delete' and 'tribune kv approve'`;
  }

  /** Why a proposal, or a value for some clients, may not be stored. */
  changeProblem(kind: string, name: StoredName, change: KeyChange, accessor: string): string | undefined {
    if (kind === KEY_PROPOSAL) {
      const isOwn = change.Author === accessor && change.Person === personOf(this.view.tables, accessor);
      return isOwn && !change.ApprovedBy ? undefined : 'a proposal belongs to the token that makes it';
    }
    if (!this.areNeeded(name)) return undefined;
    const { tables } = this.view;
    const proposal = proposedIn(tables, KEY_PROPOSAL, name);
    if (!proposal || !isSameChange(proposal, change)) return `nobody has proposed this change of ${quoteGo(name)}`;
    return this.isAuthor(proposal, accessor) || change.ApprovedBy !== accessor ? SELF : undefined;
  }

  /** Without access control nobody can be told apart, and everybody may do everything. */
  areNeeded(key: StoredName, isPrefix?: boolean): boolean {
    return this.access.isEnabled && this.rules.needApproval(key, isPrefix);
  }

  /** Whether any key needs approval. */
  get areInUse(): boolean {
    return this.access.isEnabled && this.rules.hasApprovals;
  }

  private isAuthor({ Author, Person }: KeyChange, accessor: string): boolean {
    return Author === accessor || Person === personOf(this.view.tables, accessor);
  }
}

function proposedIn({ entries }: ReadTables, kind: string, key: StoredName): KeyChange | undefined {
  const row = entries.get(kind, key);
  return row && keyChangeIn(row.value);
}

/** The stored change, if it is the wanted one. */
function changeOf(tables: ReadTables, kind: string, key: StoredName, wanted: KeyWrite): KeyChange | undefined {
  const change = proposedIn(tables, kind, key);
  return change && isSameWrite(wanted, change) ? change : undefined;
}

/** The write as a change of the present value. */
function changeBy({ kv }: ReadTables, operation: KvOperation): KeyWrite {
  const Base = kv.get(operation.key)?.modifyIndex ?? 0;
  if (!('value' in operation)) return { Flags: '0', Base };
  return { Value: Buffer.from(operation.value).toString('base64'), Flags: String(operation.flags), Base };
}

/** Whoever writes what is there, or deletes what does not exist, needs nobody. */
function changesNothing({ kv }: ReadTables, operation: KvOperation): boolean {
  if (operation.verb === 'delete-tree') {
    let isEmpty = true;
    kv.eachWithPrefix(operation.key, ({ key }) => (isEmpty = !isUnder(operation.key, key)));
    return isEmpty;
  }
  const entry = kv.get(operation.key);
  if (!('value' in operation)) return entry === undefined;
  return entry?.flags === operation.flags && Buffer.compare(entry.value, operation.value) === 0;
}
