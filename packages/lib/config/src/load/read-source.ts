import { HclError, jsonItems, parseHcl, placeOf, plainTree, type PlainObject } from '@tribune/formats/hcl';
import { messageOf } from '@tribune/platform';
import { isObject } from '../schema/kinds';

export type SourceFormat = 'hcl' | 'json';

/** Text that holds configuration, and where it came from (a path, or `-hcl`). */
export interface Source {
  readonly name: string;
  readonly format: SourceFormat;
  readonly text: string;
  /** As opposed to a text from the command line. */
  readonly isFile?: boolean;
}

export type SourceReading = { readonly tree: PlainObject } | { readonly problem: string };

/** Keys under which a block is one element of a list, whatever object they stand in. */
const LIST_KEYS: ReadonlySet<string> = new Set([
  'services',
  'checks',
  'watches',
  'segments',
  'upstreams',
  'bootstrap',
  'paths',
  'add_headers',
  'managed_service_provider',
]);

/** As in hashicorp/hcl, a brace at the start of HCL means JSON. */
export const isJson = (text: string, format: SourceFormat): boolean => format === 'json' || /^\s*\{/.test(text);

/** Parses the source; a syntax error is a problem. */
export function readSource({ format, text }: Source): SourceReading {
  if (format === 'json') return readJson(text);
  // JSON in HCL may have commas before a closing bracket.
  if (isJson(text, format)) return readJson(withoutTrailingCommas(text));
  try {
    return { tree: plainTree(parseHcl(text), (key) => LIST_KEYS.has(key)) };
  } catch (thrown) {
    if (thrown instanceof HclError) return { problem: `invalid HCL: ${withoutText(thrown.message)}` };
    throw thrown;
  }
}

/** What parsers quote can be a secret that lacks its quotation marks. */
const withoutText = (message: string): string =>
  message
    .replace(/expected a value, found ".*"$/s, 'expected a value; strings need quotation marks')
    .replace(/unexpected ".*"$/s, 'expected a value; strings need quotation marks')
    .replace(/, found ".*"$/s, '')
    .replace(/, (\.\.\.)?".*"(\.\.\.)? is not valid JSON$/s, '');

const STRING_OR_TRAILING_COMMA = /("(?:[^"\\]|\\.)*")|,(?=\s*[}\]])/gs;
const withoutTrailingCommas = (text: string): string => text.replace(STRING_OR_TRAILING_COMMA, '$1');

function readJson(text: string): SourceReading {
  // As in Consul, an empty file is valid.
  if (text.trim() === '') return { tree: {} };
  try {
    const tree: unknown = JSON.parse(text) ?? {};
    if (!isObject(tree)) return { problem: 'invalid JSON: expected an object' };
    return isTooDeep(tree) ? { problem: `invalid JSON: nested deeper than ${JSON_DEPTH_MAX} levels` } : { tree };
  } catch (thrown) {
    return { problem: `invalid JSON: ${withoutText(jsonFault(text, messageOf(thrown)))}` };
  }
}

/** As in requests. Whoever reads a deeper tree runs out of stack. */
const JSON_DEPTH_MAX = 1_000;

function isTooDeep(tree: unknown): boolean {
  let level = [tree];
  for (let depth = 0; level.length > 0 && depth <= JSON_DEPTH_MAX; depth++)
    level = level.flatMap((one) => (typeof one === 'object' && one !== null ? Object.values(one) : []));
  return level.length > 0;
}

/** With line and column, which `JSON.parse` tells for some faults only, as an offset. */
function jsonFault(text: string, message: string): string {
  const [clause, offset] = / in JSON at position (\d+).*$/s.exec(message) ?? [];
  if (clause !== undefined) {
    const { line, column } = placeOf(text, Number(offset));
    return `line ${line}, column ${column}: ${message.slice(0, -clause.length)}`;
  }
  try {
    jsonItems(text);
    return message;
  } catch (error) {
    return messageOf(error);
  }
}
