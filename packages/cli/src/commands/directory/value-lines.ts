/** Shows how the value of an object changes, including the line endings that a terminal would hide. */
import { isUtf8 } from 'node:buffer';
import { oneLine } from '../../output/printable';
import { describeDifference, type Side } from '../kv/value-difference';

/** Returns the lines of a diff, without file names and without the position of its first hunk. */
export function differenceLines(before: Side, after: Side): readonly string[] {
  const lines = describeDifference('', before, after).replace(/\n$/, '').split('\n');
  const header = lines.findIndex((line) => line.startsWith('---'));
  if (header >= 0) lines.splice(header, 3);
  return lines
    .filter((line) => !line.startsWith('\\'))
    .map((line) => line.replaceAll('\r', '\\r').split('\t').map(oneLine).join('\t'));
}

/** `echo blue > FILE` stores a newline, so that of a new value is named, too. */
export function lineEndingNotes(before: Side, after: Side): readonly string[] {
  const [earlier, later] = [textOf(before), textOf(after)];
  if (later === undefined) return [];
  const [was, is] = [endingsOf(earlier ?? ''), endingsOf(later)];
  const notes = was && is && was !== is ? [`\\ The line endings change from ${was} to ${is}`] : [];
  if (later.endsWith('\n') === (earlier?.endsWith('\n') ?? false)) return notes;
  return [...notes, `\\ The value ${later.endsWith('\n') ? 'ends' : 'no longer ends'} with a newline`];
}

const textOf = ({ value }: Side): string | undefined =>
  value && isUtf8(value) && !value.includes(0) ? value.toString() : undefined;

/** Returns an empty text for a value without line breaks. */
const endingsOf = (text: string): string =>
  [/(?<!\r)\n/.test(text) && 'LF', text.includes('\r\n') && 'CRLF'].filter(Boolean).join(' and ');
