import type { Author } from '@tribune/protocol';

export const NOBODY: Author = { accessor: '', description: '', node: '', address: '' };

/** What a search for an author looks through. No field has a line break that a search could contain. */
export function authorText(author: Author): string {
  if (author !== last.author) {
    const { accessor, description, node, address } = author;
    last = { author, text: `${accessor}\n${description}\n${node}\n${address}`.toLowerCase() };
  }
  return last.text;
}

/** Commands often have the same author as the one before. */
let last = { author: NOBODY, text: '\n\n\n' };
