import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseHcl, plainTree } from '@tribune/formats/hcl';

const GUIDES = join(__dirname, '../../../../../../../docs/guides');

/** The values of a guide's placeholders, such as `NODE`. */
export type Values = Readonly<Record<string, string>>;

/** The code in a numbered step or a paragraph of a guide. */
export class Step {
  constructor(private readonly text: string) {}

  /** Returns its command lines without the word `tribune`. */
  commands(values: Values = {}): string[] {
    return this.spans(values).flatMap((span) => /^tribune (.*)/.exec(span)?.slice(1) ?? []);
  }

  settings(values: Values = {}): Record<string, unknown> {
    const lines = this.spans(values).filter((span) => span.includes(' = '));
    return plainTree(parseHcl(lines.join('\n')), () => false);
  }

  private spans(values: Values): string[] {
    return Array.from(this.text.matchAll(/`([^`]+)`/g), ([, span]) =>
      span!.replace(/\b[A-Z]+\b/g, (word) => values[word] ?? word),
    );
  }
}

/** Returns what finds a step of the section by its number, or a paragraph by its first words. */
export function sectionOf(guide: string, heading: string): (start: number | string) => Step {
  const sections = readFileSync(join(GUIDES, `${guide}.md`), 'utf8').split(/^## /m);
  const lines = sections.find((section) => section.startsWith(`${heading}\n`))?.split('\n');
  return (start) => {
    const line = lines?.find((one) => one.startsWith(String(start)));
    if (!line) throw new Error(`"${heading}" in ${guide}.md has no step "${start}"`);
    return new Step(line);
  };
}
