import { badRequest } from '@tribune/platform/http-error';
import { decodedNames } from '@tribune/tenancy';
import type { Position } from './finding';

/** Where a page ended. The client gets it as an opaque text. */
export interface Cursor {
  readonly area: string;
  readonly position: Position;
}

export const cursorText = ({ area, position }: Cursor): string =>
  Buffer.from(JSON.stringify([area, ...position])).toString('base64url');

/** @param areas with the number of names in their positions */
export function readCursor(text: string, areas: ReadonlyMap<string, number>): Cursor {
  const parts = partsOf(text);
  const [area, ...position] = parts;
  if (area === undefined || position.length !== areas.get(area))
    throw badRequest('cursor: it must be the Cursor of an earlier answer, unchanged');
  return { area, position: decodedNames(position) };
}

function partsOf(text: string): readonly string[] {
  try {
    const parts: unknown = JSON.parse(Buffer.from(text, 'base64url').toString());
    return Array.isArray(parts) && parts.every((part) => typeof part === 'string') ? parts : [];
  } catch {
    return [];
  }
}
