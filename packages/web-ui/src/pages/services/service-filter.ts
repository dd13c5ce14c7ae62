import type { ServiceRow } from '../../live/rows';
import type { HealthState } from '../../parts/health';
import { failureOf, serviceState, WORST_FIRST } from '../../live/row-state';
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

/** By name. A proxy is part of its service, as in Consul's UI. */
export const listedServices = (rows: readonly ServiceRow[]): readonly ServiceRow[] =>
  rows.filter(({ Kind }) => Kind !== 'connect-proxy').sort((a, b) => (a.Name < b.Name ? -1 : 1));

/** @param rows sorted by name. The services that fit: the worst first, equal ones by name. */
export function selectServices(rows: readonly ServiceRow[], filter: ServiceFilter): readonly ServiceRow[] {
  const words = filter.text.toLowerCase().split(/\s+/).filter(Boolean);
  const fitting = rows.filter((row) => fits(row, filter) && words.every((word) => matches(row, word)));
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
  const [, field, value = ''] = /^(tag|node|source|kind):(.*)$/.exec(word) ?? [];
  const has = (names: readonly string[] | null, text: string): boolean =>
    names?.some((name) => name.toLowerCase().includes(text)) ?? false;
  if (field === 'tag') return has(row.Tags, value);
  if (field === 'node') return has(row.Nodes, value);
  if (field === 'source') return has(row.ExternalSources, value);
  if (field === 'kind') return kindOf(row).includes(value);
  return row.Name.toLowerCase().includes(word) || has(row.Tags, word);
}
