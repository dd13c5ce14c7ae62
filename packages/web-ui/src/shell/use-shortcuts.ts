import { useLayoutEffect } from 'preact/hooks';
import { pageShortcuts, type Shortcut } from './keyboard';

/** Keys of a page, while it is open. `?` lists them. They are replaced with each rendering, so that none acts on an earlier state. */
export function useShortcuts(shortcuts: readonly Shortcut[]): void {
  useLayoutEffect(() => {
    pageShortcuts.value = [...pageShortcuts.peek(), ...shortcuts];
    return () => (pageShortcuts.value = pageShortcuts.peek().filter((one) => !shortcuts.includes(one)));
  });
}
