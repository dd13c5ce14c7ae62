import { overlaps, type ReplicationRule } from './rule';

export interface KeyRange {
  readonly datacenter: string;
  readonly prefix: string;
}

/** What a datacenter has below a prefix because it was copied there, with all places that it has come from. */
export interface CopiedKeys {
  readonly prefix: string;
  readonly origins: readonly KeyRange[];
}

const ORIGINS_MAX = 64;

/** Where the keys of a rule come from: its source, and the places from which the source itself copies them. */
export function originsOf(
  { source, prefix }: ReplicationRule,
  copiedThere: readonly CopiedKeys[],
): readonly KeyRange[] {
  const further = copiedThere.filter((copied) => overlaps(copied.prefix, prefix)).flatMap(({ origins }) => origins);
  const all = [{ datacenter: source, prefix }, ...further].map(({ datacenter, prefix: at }) =>
    JSON.stringify([datacenter, at]),
  );
  return [...new Set(all)].slice(0, ORIGINS_MAX).map((text) => {
    const [datacenter, at] = JSON.parse(text) as [string, string];
    return { datacenter, prefix: at };
  });
}

/** Whether a rule would copy to this datacenter what has come from the same keys here. Two such rules undo each other's changes. */
export const isLoop = (origins: readonly KeyRange[], own: string, { destination }: ReplicationRule): boolean =>
  origins.some(({ datacenter, prefix }) => datacenter === own && overlaps(prefix, destination));
