import type { PlainObject } from '@tribune/formats/hcl';

const WEIGHTS = ['passing', 'warning'];
const SIDECAR_PATH = /^(connect|sidecar_?service)$/i;

/** In a configuration file, an omitted weight is 1, also for a sidecar. In the HTTP API it is 0. */
export function withDefaultWeights(service: PlainObject): PlainObject {
  const members = Object.entries(service).map(([key, value]) => {
    if (key.toLowerCase() === 'weights') return [key, mapBlocks(value, completed)];
    return [key, SIDECAR_PATH.test(key) ? mapBlocks(value, withDefaultWeights) : value];
  });
  return Object.fromEntries(members) as PlainObject;
}

function completed(weights: PlainObject): PlainObject {
  const given = Object.keys(weights).map((key) => key.toLowerCase());
  return { ...Object.fromEntries(WEIGHTS.filter((key) => !given.includes(key)).map((key) => [key, 1])), ...weights };
}

/** An HCL block is an object or a list with one. Any other value stays as it is, for the decoder to report. */
function mapBlocks(value: unknown, change: (block: PlainObject) => PlainObject): unknown {
  if (Array.isArray(value)) return value.length === 1 ? [mapBlocks(value[0], change)] : value;
  return typeof value === 'object' && value !== null ? change(value as PlainObject) : value;
}
