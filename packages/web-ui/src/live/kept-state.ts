import { useState } from 'preact/hooks';
import { onScopeEnd } from '../api/scope';

const KEPT_MAX = 50;

/** What the user has typed and not saved stays during visits to other pages. */
const kept = new Map<string, unknown>();
onScopeEnd(() => kept.clear());

export const keptState = <State>(name: string): State | undefined => kept.get(name) as State | undefined;

/** @param state undefined: there is nothing to keep */
export function keepState<State>(name: string, state: State | undefined): void {
  kept.delete(name);
  if (state !== undefined) kept.set(name, state);
  if (kept.size > KEPT_MAX) kept.delete(kept.keys().next().value!);
}

/**
 * As `useState`, and the component has it again when it comes back.
 * @param isWorth whether there is something to lose
 */
export function useKeptState<State>(name: string, isWorth: (state: State) => boolean = () => true) {
  const [state, setState] = useState<State | undefined>(() => keptState(name));
  const set = (next: State | undefined): void => {
    keepState(name, next !== undefined && isWorth(next) ? next : undefined);
    setState(next);
  };
  return [state, set] as const;
}

if (typeof addEventListener === 'function')
  addEventListener('beforeunload', (event) => kept.size > 0 && event.preventDefault());
