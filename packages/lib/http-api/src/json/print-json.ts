const HTML = /[<>&\u2028\u2029]/g;
const hexEscape = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;

/**
 * Writes as Go's `json.MarshalIndent` does, `<`, `>` and `&` escaped; without `indent` as `json.Marshal`. Members that are undefined are
 * left out.
 */
export function printJson(value: unknown, indent = '', margin = ''): string {
  if (value === null || typeof value === 'boolean' || typeof value === 'bigint') return String(value);
  if (typeof value !== 'object') return JSON.stringify(value).replace(HTML, hexEscape);
  const inner = margin + indent;
  const isList = Array.isArray(value);
  const parts = isList
    ? value.map((item: unknown) => printJson(item, indent, inner))
    : Object.entries(value)
        .filter(([, item]) => item !== undefined)
        .map(([key, item]) => `${printJson(key)}:${indent === '' ? '' : ' '}${printJson(item, indent, inner)}`);
  const [open, close] = isList ? '[]' : '{}';
  if (parts.length === 0) return `${open}${close}`;
  if (indent === '') return `${open}${parts.join(',')}${close}`;
  return `${open}\n${inner}${parts.join(`,\n${inner}`)}\n${margin}${close}`;
}
