import { signal } from '@preact/signals';
import { browserStore } from '../api/storage';
import { openSearch } from './search-state';
import { places } from './places';
import { go, href } from './router';
import { switchTheme } from './theme';

const SWITCH = 'tribune-letters';
/** After `G`, the next letter must come within this time. */
const PREFIX_MS = 1_500;

/** Speech input types letters by accident: single ones can be switched off. */
export const hasLetters = signal(browserStore.get(SWITCH) !== 'off');
export const isHelpOpen = signal(false);

export function switchLetters(): void {
  hasLetters.value = !hasLetters.value;
  browserStore.set(SWITCH, hasLetters.value ? 'on' : 'off');
}

export interface Shortcut {
  /** `m`, or `ctrl+s`. */
  readonly keys: string;
  /** For the list of `?`. */
  readonly title: string;
  readonly run: () => void;
}

/** Of the page that is open. */
export const pageShortcuts = signal<readonly Shortcut[]>([]);

const rows = (): HTMLElement[] => [...document.querySelectorAll<HTMLElement>('main [data-open]')];

function moveRow(step: number): void {
  const all = rows();
  const at = all.indexOf(document.activeElement as HTMLElement);
  all[at < 0 ? 0 : Math.max(0, Math.min(all.length - 1, at + step))]?.focus();
}

function focusFilter(): void {
  const filter = document.querySelector<HTMLInputElement>('main [data-filter]');
  if (filter) filter.select();
  else openSearch();
}

const LETTERS: Readonly<Record<string, () => void>> = {
  '/': focusFilter,
  '?': () => (isHelpOpen.value = true),
  j: () => moveRow(1),
  k: () => moveRow(-1),
  t: switchTheme,
};

/** Also within a shadow root, as the editor is. */
const isField = (event: KeyboardEvent): boolean =>
  (event.composedPath()[0] as Element).matches?.('input, textarea, select, [contenteditable], [contenteditable] *') ??
  false;

let prefixAtMs = -Infinity;

function goTo(key: string): boolean {
  const isPrefixed = performance.now() - prefixAtMs < PREFIX_MS;
  prefixAtMs = key === 'g' && !isPrefixed ? performance.now() : -Infinity;
  const place = isPrefixed ? places.find((one) => one.key === key) : undefined;
  if (place) go(href(place.name));
  return place !== undefined || prefixAtMs > 0;
}

function pressed(event: KeyboardEvent): void {
  const hasControl = event.ctrlKey || event.metaKey;
  const key = event.key.toLowerCase();
  if (hasControl && key === 'k') {
    event.preventDefault();
    return openSearch();
  }
  const own = pageShortcuts.peek().find(({ keys }) => keys === (hasControl ? `ctrl+${key}` : key));
  if (hasControl) {
    if (own) event.preventDefault();
    return own?.run();
  }
  const isInList = (event.target as Element).closest?.('[data-row]') !== null;
  if ((key === 'arrowdown' || key === 'arrowup') && isInList && !isField(event)) {
    event.preventDefault();
    return moveRow(key === 'arrowdown' ? 1 : -1);
  }
  if (event.altKey || isField(event) || !hasLetters.peek() || document.querySelector('dialog[open]')) return;
  if (goTo(key)) return;
  const run = own?.run ?? LETTERS[key];
  if (!run) return;
  event.preventDefault();
  run();
}

export const startKeyboard = (): void => document.addEventListener('keydown', pressed);
