import type { UpgradeInspection } from '@tribune/launcher';
import type { View } from '@tribune/state-store';
import { displayName } from '@tribune/tenancy';
import type { Running } from './running';

export interface Inspected {
  readonly running: Running;
  readonly view: View;
  readonly local: UpgradeInspection | undefined;
}

export interface Change {
  /** The steps in the upgrade guide refer to it by this name. */
  readonly name: string;
  /** Lists what the operator can resolve before the upgrade. With any finding, the cluster is not ready. */
  readonly find?: (inspected: Inspected) => readonly string[];
  /** Lists what needs no action, or needs one only if programs or people rely on it. */
  readonly note?: (inspected: Inspected) => readonly string[];
}

const NAMED_MAX = 10;

/** Returns one line with an effect and the objects that it concerns, or none without any. */
export function about(names: readonly string[], effect: string): readonly string[] {
  const all = [...new Set(names)];
  const more = all.length > NAMED_MAX ? ` and ${all.length - NAMED_MAX} more` : '';
  return all.length === 0 ? [] : [`${effect}: ${all.slice(0, NAMED_MAX).map(displayName).join(', ')}${more}.`];
}
