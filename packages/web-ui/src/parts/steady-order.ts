import { useRef, useState } from 'preact/hooks';
import { keepOrder } from './keep-order';

/** Rows do not move while the pointer or the focus is among them. */
export function useSteadyOrder<Item>(items: readonly Item[], keyOf: (item: Item) => string, orderedBy: string) {
  const [isPointedAt, setPointedAt] = useState(false);
  const [isFocused, setFocused] = useState(false);
  const [, draw] = useState(0);
  const shown = useRef<{ keys: readonly string[]; by: string }>({ keys: [], by: '' });
  const isFree = !(isPointedAt || isFocused) || shown.current.by !== orderedBy;
  const ordered = isFree ? items : keepOrder(items, keyOf, shown.current.keys);
  shown.current = { keys: ordered.map(keyOf), by: orderedBy };
  const isOld = !isFree && ordered.some((item, at) => item !== items[at]);
  return {
    ordered,
    isOld,
    sortAgain: () => {
      shown.current = { ...shown.current, by: '\0' };
      draw((times) => times + 1);
    },
    hold: {
      onPointerEnter: ({ pointerType }: PointerEvent) => setPointedAt(pointerType === 'mouse'),
      onPointerLeave: () => setPointedAt(false),
      onFocusIn: () => setFocused(true),
      // A press on another row moves the focus before it is a click.
      onFocusOut: ({ currentTarget, relatedTarget }: FocusEvent) =>
        setFocused((currentTarget as Node).contains(relatedTarget as Node | null)),
    },
  };
}
