/** JSON texts with exact integers, for programs that need nothing else of this package. */
export type { JsonObject, JsonValue } from './json-value';
export { JsonSyntaxError, parseWholeJson } from './parse-json';
export { printJson } from './print-json';
