import type { ComponentChildren } from 'preact';
import { useShortcuts } from '../../shell/use-shortcuts';
import { Button } from '../button';
import { counted } from '../number';
import styles from './choosing.module.css';
import type { Choosing } from './use-choosing';

/** Each is a request of its own, or several. */
const CHOSEN_MAX = 100;

/** Why actions for the chosen rows are off; undefined if they are not. */
export const tooMany = (names: readonly string[]): string | undefined =>
  names.length > CHOSEN_MAX ? `At most ${CHOSEN_MAX} at once` : undefined;

interface ChosenBarProps {
  readonly choosing: Choosing;
  /** `node` */
  readonly what: string;
  /** Buttons. */
  readonly children: (names: readonly string[]) => ComponentChildren;
}

/** Says how many rows are chosen, and what can be done with them. */
export function ChosenBar({ choosing, what, children }: ChosenBarProps) {
  const { chosen, isOpen, clear } = choosing;
  useShortcuts([
    { keys: 'x', title: 'Select the row', run: chooseFocused },
    { keys: 'escape', title: 'Select none', run: clear },
  ]);
  if (!isOpen.value) return null;
  const names = [...chosen.value];
  return (
    <div class={styles.bar} role="region" aria-label={`Selected ${what}s`}>
      <p role="status">{names.length === 0 ? `Select ${what}s` : `${counted(names.length, what)} selected`}</p>
      {names.length > 0 && children(names)}
      <Button look="bare" icon="close" label="Select none" onClick={clear} />
    </div>
  );
}

const chooseFocused = (): void =>
  document.activeElement?.closest('[data-row]')?.querySelector<HTMLInputElement>('input[type=checkbox]')?.click();

/** Where nothing can point at a row: boxes appear beside all rows. */
export const ChooseButton = ({ choosing }: { readonly choosing: Choosing }) => (
  <span class={styles.start}>
    <Button look="quiet" onClick={choosing.isOpen.value ? choosing.clear : choosing.open}>
      {choosing.isOpen.value ? 'Done' : 'Select'}
    </Button>
  </span>
);
