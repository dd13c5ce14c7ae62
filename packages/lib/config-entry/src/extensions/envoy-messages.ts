import { ENUMS, MESSAGES } from './envoy-api';

/** A field of an Envoy message. */
export interface Field {
  readonly name: string;
  /** Protobuf's name: `string`, `uint32`, `enum`, `message`, … */
  readonly kind: string;
  readonly shape: 'single' | 'repeated' | 'map';
  /** Full name of the message or enum, else empty. */
  readonly type: string;
}

/** The table is large and seldom needed, so it is read at the first question. */
let tables: { readonly messages: ReadonlyMap<string, string>; readonly enums: ReadonlyMap<string, string> } | undefined;

const readTables = (): NonNullable<typeof tables> => (tables ??= { messages: byName(MESSAGES), enums: byName(ENUMS) });

/** One line each: the full name, a space and the rest. */
const byName = (table: string): ReadonlyMap<string, string> =>
  new Map(
    table
      .trim()
      .split('\n')
      .map((line) => {
        const end = line.indexOf(' ');
        return end < 0 ? [line, ''] : [line.slice(0, end), line.slice(end + 1)];
      }),
  );

/** In the order of the message's definition. */
export const fieldsOf = (message: string): readonly Field[] =>
  (readTables().messages.get(message) || '').split(' ').filter(Boolean).map(fieldFrom);

export const valuesOf = (name: string): readonly string[] => (readTables().enums.get(name) ?? '').split(' ');

/** `name:kind`, or `name:kind:type`. `*` stands before the kind of a repeated field, `%` before that of a map. */
function fieldFrom(text: string): Field {
  const [name = '', kind = '', type = ''] = text.split(':');
  const shape = kind.startsWith('*') ? 'repeated' : kind.startsWith('%') ? 'map' : 'single';
  return { name, kind: kind.replace(/^[*%]/, ''), shape, type };
}
