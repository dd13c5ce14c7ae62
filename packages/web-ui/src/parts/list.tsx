import type { ComponentChildren, JSX } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import { go } from '../shell/router';
import { ChooseAll, ChooseRow } from './choosing/choose-box';
import type { Choosing } from './choosing/use-choosing';
import styles from './list.module.css';
import { currentSorting, nextSorting, sortedBy, type SortValues } from './sorting';
import { useSteadyOrder } from './steady-order';
import { useWindow } from './window';

interface ListProps<Item> {
  readonly label: string;
  /** `['Changed', 'end']` is aligned as its cells. '' is above the actions of the rows. */
  readonly headings: readonly (string | readonly [title: string, align: 'end'])[];
  /** `grid-template-columns` on wide screens. */
  readonly columns: string;
  /** Sorted. While somebody points at a row or has the focus in one, rows keep their places. */
  readonly items: readonly Item[];
  readonly keyOf: (item: Item) => string;
  /** One {@link Row}. Called only for rows near the window. */
  readonly children: (item: Item) => JSX.Element;
  /** What the user has chosen: when it changes, the order changes at once. */
  readonly orderedBy?: string;
  /** Rows can be chosen. Their keys are names for people. */
  readonly choosing?: Choosing;
  /** By heading. The user sorts by a click on it. */
  readonly sortValues?: SortValues<Item>;
}

const NO_VALUES = {};

/** Rows that are links. Of thousands, only those near the window are in the document. */
export function List<Item>(props: ListProps<Item>) {
  const { label, headings, columns, keyOf, children, orderedBy = '', choosing, sortValues = NO_VALUES } = props;
  const sorting = currentSorting(sortValues);
  const { heading: sortedHeading, isDescending } = sorting ?? {};
  const items = useMemo(
    () => sortedBy(props.items, sortValues, sorting),
    [props.items, sortValues, sortedHeading, isDescending],
  );
  const body = useRef<HTMLDivElement>(null);
  const { ordered, isOld, hold, sortAgain } = useSteadyOrder(
    items,
    keyOf,
    `${orderedBy} ${sortedHeading} ${isDescending}`,
  );
  const { first, end, rowPx, before, after } = useWindow(body, ordered.length);
  const focused = useRef<string | undefined>(undefined);
  const kept = keptRow(ordered, keyOf, focused.current, { first, end });
  const style = useMemo(() => ({ '--columns': columns }), [columns]);
  return (
    <div
      class={styles.list}
      role="table"
      aria-label={label}
      aria-rowcount={ordered.length + 1}
      style={style}
      data-choosing={choosing?.isOpen.value || undefined}
    >
      <div class={styles.heading} role="row" aria-rowindex={1}>
        {choosing && <ChooseAll choosing={choosing} count={items.length} names={() => items.map(keyOf)} />}
        {headings.map((heading, at) => {
          const title = typeof heading === 'string' ? heading : heading[0];
          const isSorted = sortedHeading === title;
          return (
            <span
              role="columnheader"
              key={at}
              class={typeof heading === 'string' ? '' : styles.end}
              aria-sort={isSorted ? (isDescending ? 'descending' : 'ascending') : undefined}
            >
              {title === '' && <span class="sr">Actions</span>}
              {title in sortValues ? (
                <button
                  type="button"
                  onClick={() => go(nextSorting(title, sorting), 'replace')}
                  title={`Sort by ${title.toLowerCase()}`}
                >
                  {title}
                  {isSorted && <i aria-hidden="true">{isDescending ? '↓' : '↑'}</i>}
                </button>
              ) : (
                title
              )}
            </span>
          );
        })}
      </div>
      {isOld && (
        <button type="button" class={styles.old} onClick={sortAgain}>
          The order has changed. Sort again
        </button>
      )}
      <div
        ref={body}
        class={styles.rows}
        role="rowgroup"
        style={{ paddingTop: `${before}px`, paddingBottom: `${after}px` }}
        onFocusCapture={({ target }) => (focused.current = keyAt(target as Element, ordered, keyOf))}
        onBlurCapture={() => (focused.current = undefined)}
        {...hold}
      >
        {rowsNear(first, end, kept).map((at) => {
          const item = ordered[at]!;
          return (
            <div
              class={styles.row}
              role="row"
              key={keyOf(item)}
              aria-rowindex={at + 2}
              style={at === kept ? { position: 'absolute', top: `${at * rowPx}px`, insetInline: 0 } : undefined}
              data-row
            >
              {choosing && <ChooseRow choosing={choosing} name={keyOf(item)} />}
              {children(item)}
            </div>
          );
        })}
      </div>
    </div>
  );
}

const keyAt = <Item,>(target: Element, items: readonly Item[], keyOf: (item: Item) => string): string | undefined => {
  const item = items[Number(target.closest('[data-row]')?.ariaRowIndex) - 2];
  return item && keyOf(item);
};

/** The row with the focus stays in the document when the user scrolls away. Undefined if it is there anyway. */
function keptRow<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
  focused: string | undefined,
  { first, end }: { readonly first: number; readonly end: number },
): number | undefined {
  if (focused === undefined || (first === 0 && end >= items.length)) return undefined;
  const at = items.findIndex((item) => keyOf(item) === focused);
  return at < 0 || (at >= first && at < end) ? undefined : at;
}

function rowsNear(first: number, end: number, kept: number | undefined): readonly number[] {
  const near = Array.from({ length: Math.max(0, end - first) }, (_, at) => first + at);
  if (kept === undefined) return near;
  return kept < first ? [kept, ...near] : [...near, kept];
}

interface CellProps {
  /**
   * Where it is on a phone, where rows have two lines: `lead` and `value` above, `detail` and `trend` below. `wide` is only on
   * wide screens.
   */
  readonly at: 'lead' | 'value' | 'detail' | 'trend' | 'wide';
  /** The page that the whole row opens. One cell has it. */
  readonly to?: string;
  readonly align?: 'end';
  readonly children?: ComponentChildren;
}

export const Cell = ({ at, to, align, children }: CellProps) => (
  <span role="cell" class={`${styles[at]} ${align ? styles.end : ''}`}>
    {to === undefined ? (
      children
    ) : (
      <a class={styles.to} href={to} data-open>
        {children}
      </a>
    )}
  </span>
);
