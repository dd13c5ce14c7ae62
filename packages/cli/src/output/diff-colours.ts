import type { Terminal } from '../terminal/terminal';

const [BOLD, RED, GREEN, CYAN] = [1, 31, 32, 36];

/** Colours one unified diff for a terminal. Elsewhere it stays as it is. */
export function colouredDiff(diff: string, { hasColour }: Pick<Terminal, 'hasColour'>, hasHeader = true): string {
  if (!hasColour) return diff;
  const lines = diff.split('\n');
  const firstHunk = hasHeader ? lines.findIndex((line) => line.startsWith('@@')) : 0;
  const painted = lines.map((line, at) => {
    const colour = at < firstHunk ? BOLD : { '-': RED, '+': GREEN, '@': CYAN }[line.charAt(0)];
    return colour === undefined ? line : `\x1b[${colour}m${line}\x1b[0m`;
  });
  return painted.join('\n');
}
