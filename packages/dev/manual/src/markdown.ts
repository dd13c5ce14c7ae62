export const code = (text: string): string => `\`${text}\``;

/** A longer line of code wraps on the site. */
export const CODE_WIDTH = 88;

export const fence = (language: string, text: string): string => `\`\`\`${language}\n${text}\n\`\`\``;

/** Keeps help text from turning into HTML or emphasis. Its code spans stay as they are. */
export const prose = (text: string): string =>
  text.replace(/`[^`]*`|[<*\\]|\b_|_\b/g, (found) => (found.length > 1 ? found : `\\${found}`));

export const sentence = (text: string): string =>
  (text.charAt(0).toUpperCase() + text.slice(1)).replace(/(?<![.:?])$/, '.');

/** Returns nothing for a table without rows. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return '';
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|').replace(/\s+/g, ' ')).join(' | ')} |`;
  return [head, head.map(() => '---'), ...rows].map(line).join('\n');
}

/** Returns the anchor that GitHub gives a heading. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_\- ]/gu, '')
    .replaceAll(' ', '-');

export const GENERATED = '<!-- `npm run docs:reference` generates this page from the code. -->';

export const page = (title: string, blocks: readonly string[]): string =>
  `${[GENERATED, `# ${title}`, ...blocks.filter((block) => block !== '')].join('\n\n')}\n`;

/** Groups items in the order in which their groups first occur. */
export function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): (readonly [string, readonly T[]])[] {
  return [...new Set(items.map(keyOf))].map((key) => [key, items.filter((item) => keyOf(item) === key)]);
}
