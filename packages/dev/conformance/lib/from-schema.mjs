// Random values for the schemas of an OpenAPI document. Few different ones, so that requests meet what others wrote.
export const UUID = '11111111-2222-3333-4444-555555555555';
const TEXTS = ['web', 'db', 'web', 'db', 'n1', 'global', 'http', 'tcp', 'passing', 'allow', 'delete', '*', '', UUID];
const ODD_TEXTS = [
  'a/b',
  'a b',
  'ü',
  '%',
  '"',
  '..',
  '\u0001',
  '10s',
  '-1s',
  '1',
  'true',
  'null',
  '{{',
  'x'.repeat(600),
];
const NUMBERS = [0, 0, 1, 1, 2, 80, 8080, -1, 65536, 2 ** 31, 2 ** 53, 1.5, 1e300];
const DURATIONS = ['10s', '15s', '1m', '0s', '1ms', '-5s', 'x', '', 1_000_000_000, 5];
const DEPTH_MAX = 7;

/** Uniform numbers from 0 to 1 that depend on the seed only (mulberry32). */
export function seeded(seed) {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let t = Math.imul(state ^ (state >>> 15), state | 1);
    t ^= t + Math.imul(t ^ (t >>> 7), t | 61);
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  };
}

export class Values {
  constructor(document, random) {
    this.schemas = document.components.schemas;
    this.random = random;
  }

  chance(part) {
    return this.random() < part;
  }

  pick(list) {
    return list[Math.floor(this.random() * list.length)];
  }

  text() {
    return this.chance(0.1) ? this.pick(ODD_TEXTS) : this.pick(TEXTS);
  }

  /** Now and then a value that does not fit. */
  of(schema, depth = 0) {
    if (this.chance(0.01)) return this.pick([null, 'x', 1, true, [], {}, [null]]);
    if (schema.$ref) return this.of(this.schemas[schema.$ref.split('/').pop()], depth);
    const options = schema.oneOf ?? schema.anyOf;
    if (options) return this.of(this.pick(options), depth);
    if (schema.enum) return this.chance(0.05) ? this.text() : this.pick(schema.enum);
    const type = this.pick([schema.type ?? 'string'].flat());
    if (schema.type?.includes('integer') && schema.type.includes('string')) return this.pick(DURATIONS);
    if (type === 'array') return this.list(schema, depth);
    if (type === 'object') return this.record(schema, depth);
    if (type === 'boolean') return this.chance(0.5);
    if (type === 'null') return null;
    if (type === 'string') return schema.contentEncoding ? Buffer.from(this.text()).toString('base64') : this.text();
    return this.pick(NUMBERS);
  }

  list({ items = {} }, depth) {
    const length = depth > DEPTH_MAX ? 0 : Math.floor(this.random() * 3);
    return Array.from({ length }, () => this.of(items, depth + 1));
  }

  record({ properties = {}, required = [], additionalProperties }, depth) {
    const out = {};
    if (depth > DEPTH_MAX) return out;
    const names = Object.keys(properties);
    // Small records are rather full, large ones rather empty.
    const part = Math.min(0.7, 4 / names.length);
    for (const name of names)
      if (required.includes(name) || /^(Name|Node|Address|Service|Verb|Key)$/.test(name) || this.chance(part))
        out[name] = this.of(properties[name], depth + 1);
    if (additionalProperties && this.chance(0.5)) out[this.text()] = this.of(additionalProperties, depth + 1);
    return out;
  }
}
