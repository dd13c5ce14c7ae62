import type { Entry } from './entry';
import type { Change } from './use-changes';
import { watchedBy, type Watchers } from './watchers';

/** Who else is concerned when a key changes. */
export interface Surroundings {
  readonly entry: Entry | undefined;
  readonly watchers: Watchers | undefined;
  readonly needsApproval: boolean;
  readonly changes: readonly Change[];
}

type Fact = readonly [name: string, value: string];

/** Any write ends a rollout. A key that needs approval is not written, but gets a proposal. */
export const endsRollout = ({ changes, needsApproval }: Surroundings): boolean =>
  !needsApproval && changes.some(({ State }) => State === 'staged');

/** The facts for a dialog that writes or deletes a key. */
export function sideEffects(around: Surroundings, action: 'write' | 'delete'): readonly Fact[] {
  const { entry, watchers } = around;
  const facts: readonly (Fact | false)[] = [
    watchers !== undefined && ['Watched by', watchedBy(watchers)],
    entry?.Session !== undefined && ['Lock', action === 'write' ? 'stays with its session' : 'ends'],
    endsRollout(around) && ['Canary rollout', 'ends'],
  ];
  return facts.filter((fact) => fact !== false);
}
