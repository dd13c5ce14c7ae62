const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !(value instanceof Uint8Array);

/** Go does not tell an absent field from one with the zero value, and neither do the records that it has written. */
function isZero(value: unknown): boolean {
  if (value instanceof Uint8Array) return value.length === 0;
  if (Array.isArray(value)) return value.length === 0;
  return isObject(value) ? Object.values(value).every(isZero) : !value;
}

/** The keys of these maps are chosen by users, so a key with an empty value still counts. */
const USER_MAPS = /(^|\.)(meta|Meta|Config)$/;

const TIME = /^\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)$/;

/** One time has several spellings: Go leaves out trailing zeros, and the export writes UTC. */
const isSameTime = (a: unknown, b: unknown): boolean =>
  typeof a === 'string' && typeof b === 'string' && TIME.test(a) && TIME.test(b) && Date.parse(a) === Date.parse(b);

/** Returns the paths of the fields in which two records differ, such as `Listeners.0.Port`. */
export function differingFields(a: unknown, b: unknown, path = ''): readonly string[] {
  if (a === b || isSameTime(a, b)) return [];
  if (a instanceof Uint8Array && b instanceof Uint8Array) return Buffer.compare(a, b) === 0 ? [] : [path];
  if (USER_MAPS.test(path) && keysOf(a) !== keysOf(b)) return [path];
  if (!isObject(a) || !isObject(b)) return isZero(a) && isZero(b) ? [] : [path];
  if (Array.isArray(a) && Array.isArray(b) && a.length !== b.length) return [path];
  const names = new Set([...Object.keys(a), ...Object.keys(b)]);
  return [...names].flatMap((name) => differingFields(a[name], b[name], path === '' ? name : `${path}.${name}`));
}

const keysOf = (map: unknown): string => JSON.stringify(Object.keys(map ?? {}).sort());
