import { useLayoutEffect, useRef } from 'preact/hooks';
import styles from './choosing.module.css';
import type { Choosing } from './use-choosing';

/** Beside a row, outside its columns. `X` chooses the row that has the focus. */
export const ChooseRow = ({ choosing, name }: { readonly choosing: Choosing; readonly name: string }) => (
  <span role="cell" class={styles.box}>
    <input
      type="checkbox"
      aria-label={`Select ${name}`}
      checked={choosing.chosen.value.has(name)}
      onChange={({ currentTarget }) => choosing.choose([name], currentTarget.checked)}
    />
  </span>
);

interface ChooseAllProps {
  readonly choosing: Choosing;
  readonly count: number;
  readonly names: () => readonly string[];
}

/** Beside the headings: all rows that are shown. */
export function ChooseAll({ choosing, count, names }: ChooseAllProps) {
  const box = useRef<HTMLInputElement>(null);
  const { size } = choosing.chosen.value;
  useLayoutEffect(() => void (box.current!.indeterminate = size > 0 && size < count));
  return (
    <span role="columnheader" class={styles.box}>
      <input
        ref={box}
        type="checkbox"
        aria-label="Select all"
        checked={size > 0 && size === count}
        onChange={({ currentTarget }) => choosing.choose(names(), currentTarget.checked)}
      />
    </span>
  );
}
