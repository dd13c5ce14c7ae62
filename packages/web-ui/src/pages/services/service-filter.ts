import type { ServiceRow } from '../../live/rows';
import type { HealthState } from '../../parts/health';
import { failureOf, isListed, serviceState, WORST_FIRST } from '../../live/row-state';
import { kindOf } from './kind-title';

export interface ServiceFilter {
  /** Words that all must fit: `pay tag:canary node:worker-17 source:kubernetes`. */
  readonly text: string;
  readonly state: HealthState | '';
  /** `service` for those without a kind. */
  readonly kind: string;
  readonly tag: string;
  /** The kind of a failure: see `failureOf`. */
  readonly reason: string;
}

/** By name. */
export const listedServices = (rows: readonly ServiceRow[]): readonly ServiceRow[] =>
  rows.filter(isListed).sort((a, b) => (a.Name < b.Name ? -1 : 1));

/** The services and nodes with an instance, or a failing check, that matches the filter's text. */
export interface FoundInside {
  readonly services: ReadonlySet<string>;
  readonly nodes: ReadonlySet<string>;
}

const FIELD = /^(tag|node|source|kind):(.*)$/i;

/** Returns the words of a filter that name no field. */
export const plainText = (text: string): string =>
  text
    .split(/\s+/)
    .filter((word) => word !== '' && !FIELD.test(word))
    .join(' ');

/** @param rows sorted by name. The services that fit: the worst first, equal ones by name. */
export function selectServices(
  rows: readonly ServiceRow[],
  filter: ServiceFilter,
  inside?: FoundInside,
): readonly ServiceRow[] {
  const words = filter.text.toLowerCase().split(/\s+/).filter(Boolean);
  const fields = words.filter((word) => FIELD.test(word));
  const isFound = ({ Name, Nodes }: ServiceRow): boolean =>
    inside !== undefined && (inside.services.has(Name) || (Nodes ?? []).some((node) => inside.nodes.has(node)));
  const fitting = rows.filter(
    (row) => fits(row, filter) && (isFound(row) ? fields : words).every((word) => matches(row, word)),
  );
  return WORST_FIRST.flatMap((state) => {
    const own = fitting.filter((row) => serviceState(row) === state);
    return state === 'critical' ? own.sort((a, b) => usableShare(a) - usableShare(b)) : own;
  });
}

/** Services that are out come before those that are only reduced. */
const usableShare = ({ Instances, InstanceCount }: ServiceRow): number =>
  Instances ? (Instances.Passing + Instances.Warning) / Math.max(1, InstanceCount) : 1;

function fits(row: ServiceRow, { state, kind, tag, reason }: ServiceFilter): boolean {
  if (state !== '' && serviceState(row) !== state) return false;
  if (kind !== '' && kindOf(row) !== kind) return false;
  if (reason !== '' && failureOf(row).kind !== reason) return false;
  return tag === '' || (row.Tags?.includes(tag) ?? false);
}

function matches(row: ServiceRow, word: string): boolean {
  const [, field, value = ''] = FIELD.exec(word) ?? [];
  const has = (names: readonly string[] | null, text: string): boolean =>
    names?.some((name) => name.toLowerCase().includes(text)) ?? false;
  if (field === 'tag') return has(row.Tags, value);
  if (field === 'node') return has(row.Nodes, value);
  if (field === 'source') return has(row.ExternalSources, value);
  if (field === 'kind') return kindOf(row).includes(value);
  return row.Name.toLowerCase().includes(word) || has(row.Tags, word) || has([row.Reason?.Output ?? ''], word);
}
