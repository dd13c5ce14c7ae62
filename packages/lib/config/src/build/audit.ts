import type { PlainObject, PlainValue } from '@tribune/formats/hcl';
import { parseGoDuration } from '@tribune/http-api';
import type { RotatingFileOptions } from '@tribune/platform';
import type { DecodedAgent } from '../schema/agent-fields';
import { isObject } from '../schema/kinds';
import type { Report } from './addresses';

const KNOWN = [
  'type',
  'format',
  'delivery_guarantee',
  'path',
  'mode',
  'rotate_bytes',
  'rotate_duration',
  'rotate_max_files',
];
/** Of Consul Enterprise, and the only ones that it has. */
const ONLY: Readonly<Record<string, string>> = { type: 'file', format: 'json', delivery_guarantee: 'best-effort' };

/** The files of the audit log; none if it is switched off. */
export function buildAudit({ audit }: DecodedAgent, report: Report): readonly RotatingFileOptions[] {
  if (!audit.enabled) return [];
  const sinks = sinksIn(audit.sink);
  if (sinks.length === 0) report('audit.sink', 'audit.enabled needs at least one sink');
  return sinks.map(([name, settings]) => fileOf(settings, (key, text) => report(`audit.sink.${name}.${key}`, text)));
}

/** `sink "name" { … }`, once or repeated, or the same as JSON. */
function sinksIn(given: PlainValue): readonly (readonly [string, PlainObject])[] {
  const blocks = [given].flat().filter(isObject);
  return blocks.flatMap((block) =>
    Object.entries(block).flatMap(([name, settings]) =>
      [settings].flat().flatMap((one) => (isObject(one) ? [[name, one] as const] : [])),
    ),
  );
}

function fileOf(given: PlainObject, report: Report): RotatingFileOptions {
  for (const key of Object.keys(given)) if (!KNOWN.includes(key)) report(key, 'unknown key');
  for (const [key, only] of Object.entries(ONLY))
    if (given[key] !== undefined && given[key] !== only) report(key, `must be "${only}"`);
  const {
    path = '',
    mode = '0600',
    rotate_bytes: bytes = 0,
    rotate_duration: age = '0s',
    rotate_max_files: max = 0,
  } = given;
  if (typeof path !== 'string' || path === '') report('path', 'is required');
  if (typeof mode !== 'string' || !/^0?[0-7]{3}$/.test(mode)) report('mode', 'must be an octal number such as "0600"');
  const ageNs = typeof age === 'string' ? parseGoDuration(age) : undefined;
  if (ageNs === undefined) report('rotate_duration', 'must be a duration such as "24h"');
  for (const [key, value] of Object.entries({ rotate_bytes: bytes, rotate_max_files: max }))
    if (!Number.isSafeInteger(value)) report(key, 'must be a whole number');
  return {
    path: String(path),
    mode: parseInt(String(mode), 8),
    rotateBytes: Number(bytes),
    rotateMs: (ageNs ?? 0) / 1e6,
    rotateFilesMax: Number(max),
  };
}
