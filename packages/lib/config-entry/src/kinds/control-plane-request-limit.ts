import {
  float64,
  omitEmpty,
  optional,
  record,
  text,
  type ValueOf,
  REQUEST_CATEGORIES,
  type RequestCategory,
} from '@tribune/http-api';
import { firstProblem, head, listOf, meta, metaProblems, type Kind } from '../kind';

const rates = { ReadRate: float64, WriteRate: float64 };
const ofCategory = optional(record('ReadWriteRatesConfig', rates));

const categories = Object.fromEntries(REQUEST_CATEGORIES.map((name) => [name, ofCategory])) as {
  readonly [Name in RequestCategory]: typeof ofCategory;
};

const type = record('RateLimitIPConfigEntry', {
  ...head,
  Mode: text,
  /** Not in Consul: who has a budget of its own, each `address` or each `token`. */
  Source: omitEmpty(text),
  ...meta,
  ...rates,
  ...categories,
});
export type ControlPlaneRequestLimit = ValueOf<typeof type>;

const MODES = ['permissive', 'enforcing', 'disabled'];
const SOURCES = ['', 'address', 'token'];

/** How many requests each client may send, of all kinds together and of single ones. */
export const controlPlaneRequestLimit: Kind<ControlPlaneRequestLimit> = {
  kind: 'control-plane-request-limit',
  scope: 'cluster',
  type,
  normalize: (entry) => ({ ...entry, Mode: entry.Mode === '' ? 'permissive' : entry.Mode.toLowerCase() }),
  problemOf: (entry) =>
    firstProblem(
      () => (entry.Name === '' ? 'Name is required' : undefined),
      () => (MODES.includes(entry.Mode) ? undefined : `Mode must be one of ${MODES.join(', ')}`),
      () => (SOURCES.includes(entry.Source) ? undefined : 'Source must be address or token'),
      () => rateProblem('', entry),
      ...REQUEST_CATEGORIES.map((name) => () => entry[name] && rateProblem(`${name}.`, entry[name])),
      () => listOf(metaProblems(entry.Meta)),
    ),
};

function rateProblem(of: string, { ReadRate, WriteRate }: { ReadRate: number; WriteRate: number }): string | undefined {
  const name = ReadRate < 0 ? 'ReadRate' : WriteRate < 0 ? 'WriteRate' : undefined;
  return name && `${of}${name} must not be negative`;
}
