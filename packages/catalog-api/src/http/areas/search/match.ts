import type { Needle } from './needle';

/** Where a text was found. Numbers of characters are those of Unicode, also outside the basic plane. */
export interface Match {
  readonly Field: string;
  /** The line; of a long one, the part around the match. */
  readonly Line: string;
  /** From 1. */
  readonly LineNumber: number;
  /** The match in `Line`, from 0; `End` is behind it. */
  readonly Start: number;
  readonly End: number;
}

const LINE_LENGTH_MAX = 200;
/** Of a long line, this much is shown before the match. Characters. */
const LENGTH_BEFORE_MAX = 60;

export function matchIn(field: string, text: string, needle: Needle): Match | undefined {
  const start = needle.placeIn(text);
  return start < 0 ? undefined : matchAt(field, text, start, start + needle.length);
}

export function matchAt(field: string, text: string, start: number, end: number): Match {
  const lineStart = text.lastIndexOf('\n', start) + 1;
  const newline = text.indexOf('\n', end);
  const lineEnd = newline < 0 ? text.length : newline;
  const from = afterPair(text, Math.max(lineStart, start - LENGTH_BEFORE_MAX));
  const to = afterPair(text, Math.min(lineEnd, Math.max(end, from + LINE_LENGTH_MAX)));
  const Start = charactersIn(text.slice(from, start));
  return {
    Field: field,
    Line: text.slice(from, to),
    LineNumber: 1 + newlinesBefore(text, lineStart),
    Start,
    End: Start + charactersIn(text.slice(start, end)),
  };
}

/** The next place that does not cut a character in two. */
const afterPair = (text: string, at: number): number => (/[\udc00-\udfff]/.test(text.charAt(at)) ? at + 1 : at);

const charactersIn = (text: string): number => [...text].length;

function newlinesBefore(text: string, end: number): number {
  let count = 0;
  for (let at = 0; at < end; at++) if (text.charCodeAt(at) === 10) count++;
  return count;
}
