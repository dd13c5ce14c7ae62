import { printJson, type Json } from '../../json/exact-json';

/** Returns indented JSON for people, in which `<`, `>` and `&` are not escaped as Go does. */
export const readableJson = (value: Json): string =>
  printJson(value, '  ').replace(/\\\\|\\u00(3c|3e|26)/g, (escape, code?: string) =>
    code ? String.fromCharCode(parseInt(code, 16)) : escape,
  );
