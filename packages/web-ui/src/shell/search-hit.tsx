import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

export interface SearchHit {
  readonly sign: ComponentChildren;
  readonly title: string;
  readonly note?: string;
  readonly to?: string;
  readonly run?: () => void;
  /** Shows the rest of its group: the search stays open. */
  readonly isMore?: boolean;
  /** Its whole name or address was typed. */
  readonly isExact?: boolean;
}

interface HitProps {
  readonly hit: SearchHit;
  readonly id: string;
  readonly isChosen: boolean;
  /** What was looked for. */
  readonly text: string;
  readonly onOpen: () => void;
}

export function Hit({ hit, id, isChosen, text, onOpen }: HitProps) {
  const row = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    if (isChosen) row.current?.scrollIntoView({ block: 'nearest' });
  }, [isChosen]);
  const open = (event: MouseEvent): void => {
    // The element can be the link of another hit by the time that the click reaches the router.
    if (!hit.to) event.preventDefault();
    onOpen();
    hit.run?.();
  };
  return (
    <a ref={row} role="option" id={id} tabIndex={-1} aria-selected={isChosen} href={hit.to} onClick={open}>
      {hit.sign}
      <span class="cut" title={hit.title}>
        <Marked title={hit.title} text={text} />
      </span>
      <small class="cut">{hit.note}</small>
    </a>
  );
}

function Marked({ title, text }: { readonly title: string; readonly text: string }) {
  const at = text === '' ? -1 : title.toLowerCase().indexOf(text.toLowerCase());
  if (at < 0) return <>{title}</>;
  const end = at + text.length;
  return (
    <>
      {title.slice(0, at)}
      <mark>{title.slice(at, end)}</mark>
      {title.slice(end)}
    </>
  );
}
