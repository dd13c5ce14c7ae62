import type { Change } from '../../../core/watch/change-log';
import type { Page } from '../../../core/watch/subject';

type AnyChange = Change<unknown, unknown>;

/** Changes that belong into one event. */
export interface Group {
  /** The last one of its changes. */
  readonly revision: number;
  /** With the place of their topic. */
  readonly changes: readonly { readonly change: AnyChange; readonly at: number }[];
  /**
   * A client that has this event has everything up to here: the revision of the group. Else it has a part of a change that covers
   * several revisions, up to this one.
   */
  readonly completeFrom: number;
}

/**
 * The changes of several topics in the order of their revisions. Each revision is a group of its own, unless a change of another
 * topic sums up several revisions: then those are together, or a client that resumes in between would miss something.
 */
export function mergedChanges(pages: readonly Page<unknown, unknown>[], through: number): readonly Group[] {
  const all = pages.flatMap((page, at) => page.changes.map((change) => ({ change, at })));
  if (pages.length > 1) all.sort((a, b) => a.change.revision - b.change.revision);
  const groups: Group[] = [];
  let changes: Group['changes'][number][] = [];
  for (const [place, one] of all.entries()) {
    const { revision } = one.change;
    if (revision > through) break;
    changes.push(one);
    const next = all[place + 1]?.change;
    if (next?.revision === revision) continue;
    const completeFrom = coveredUpTo(all, place + 1, revision);
    const isLast = !next || next.revision > through;
    if (completeFrom > revision && !isLast) continue;
    groups.push({ revision, changes, completeFrom });
    changes = [];
  }
  return groups;
}

/** The last revision of a later change that also covers this one. */
function coveredUpTo(all: Group['changes'], from: number, revision: number): number {
  let upTo = revision;
  for (let i = from; i < all.length; i++) {
    const { after, revision: last } = all[i]!.change;
    if (after !== undefined && after < revision) upTo = last;
  }
  return upTo;
}
