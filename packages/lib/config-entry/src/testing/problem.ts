import type { Entry, Kind } from '../kind';
import { kindNamed } from '../kinds';
import { decodeEntry } from '../schema/decode-entry';

type Given = Readonly<Record<string, unknown>>;

/** The entry that is stored when a client writes this one. A text is the reason why it is refused. */
export function accepted(given: Given): { readonly kind: Kind; readonly entry: Entry } | string {
  const kind = kindNamed(String(given.Kind ?? given.kind))!;
  const decoded = decodeEntry(kind, given);
  if (typeof decoded === 'string') return `Request decoding failed: ${decoded}`;
  const entry = kind.normalize?.(decoded) ?? decoded;
  return kind.problemOf(entry, () => undefined) ?? kind.refusal ?? { kind, entry };
}

/** Undefined: the entry is accepted. */
export function problemOf(given: Given): string | undefined {
  const result = accepted(given);
  return typeof result === 'string' ? result : undefined;
}
