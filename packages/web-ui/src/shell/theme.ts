import { signal } from '@preact/signals';
import { browserStore } from '../api/storage';

const NAME = 'tribune-theme';
type Theme = 'light' | 'dark';

const isTheme = (text: string | undefined): text is Theme => text === 'light' || text === 'dark';
const chosen = browserStore.get(NAME);
const system = matchMedia('(prefers-color-scheme: dark)');

/** Undefined: that of the system. */
const theme = signal<Theme | undefined>(isTheme(chosen) ? chosen : undefined);

const apply = (): void => void (document.documentElement.dataset.theme = theme.peek() ?? '');
apply();

export function switchTheme(): void {
  const now = theme.peek() ?? (system.matches ? 'dark' : 'light');
  theme.value = now === 'dark' ? 'light' : 'dark';
  browserStore.set(NAME, theme.value);
  apply();
}
