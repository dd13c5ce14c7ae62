import { sideOf } from '../kv/value-difference';
import { differenceLines, lineEndingNotes } from './value-lines';

function shown(...texts: (string | undefined)[]): string {
  const [before, after] = texts.map((text) => sideOf(text === undefined ? undefined : Buffer.from(text)));
  return [...differenceLines(before!, after!), ...lineEndingNotes(before!, after!)].join('|');
}

test.each([
  [undefined, 'blue', '+blue'],
  [undefined, 'blue ', '+blue '],
  [undefined, 'blue\n', '+blue|\\ The value ends with a newline'],
  [undefined, 'blue\r\n', '+blue\\r|\\ The value ends with a newline'],
  ['blue\n', 'blue', '-blue|+blue|\\ The value no longer ends with a newline'],
  ['blue\n', 'blue\r\n', '-blue|+blue\\r|\\ The line endings change from LF to CRLF'],
  ['blue\n', 'red\n', '-blue|+red'],
  ['blue\n', undefined, '-blue'],
])('%j to %j', (before, after, lines) => expect(shown(before, after)).toBe(lines));
