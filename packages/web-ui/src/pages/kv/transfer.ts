import { parseJson } from '../../api/json';
import type { Entry } from './entry';

/** One key in a file of `tribune kv export`. */
export interface Transferred {
  readonly key: string;
  /** As text: they have 64 bits. */
  readonly flags: string;
  /** Base64. */
  readonly value: string;
}

/** A pattern with a repeated group would overflow the stack on a large value. */
const isBase64 = (text: string): boolean => text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text);

export function exportOf(entries: readonly Entry[]): string {
  const objects = entries.map(
    ({ Key, Flags, Value }) =>
      `\t{\n\t\t"key": ${JSON.stringify(Key)},\n\t\t"flags": ${Flags},\n\t\t"value": ${JSON.stringify(Value ?? '')}\n\t}`,
  );
  return `[\n${objects.join(',\n')}\n]\n`;
}

function tenantOf(entry: unknown): string {
  const { partition = 'default', namespace = 'default' } = (entry ?? {}) as Readonly<Record<string, unknown>>;
  return JSON.stringify([partition, namespace]);
}

/** Throws an error that names the place of the fault. */
export function importOf(text: string): readonly Transferred[] {
  const parsed = parseJson(text);
  if (!Array.isArray(parsed)) throw new Error('The file is not an export of keys: it must contain a list');
  if (new Set(parsed.map(tenantOf)).size > 1)
    throw new Error("The file has keys of several namespaces, and this page writes into one. Use 'tribune kv import'");
  return parsed.map((entry, at) => {
    const { key, flags = 0, value = '' } = (entry ?? {}) as Readonly<Record<string, unknown>>;
    if (typeof key !== 'string' || key === '') throw new Error(`[${at}].key must be a name`);
    if (!/^\d{1,20}$/.test(String(flags))) throw new Error(`[${at}].flags must be a whole number of 64 bits`);
    if (typeof value !== 'string' || !isBase64(value)) throw new Error(`[${at}].value must be base64`);
    return { key, flags: String(flags), value };
  });
}
