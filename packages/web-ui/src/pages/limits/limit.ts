import { counted } from '../../parts/number';
import type { ConfigEntry } from '../service/routing/entry';

/** What a configuration entry says about requests, in words. */
export interface Limit {
  readonly kind: string;
  readonly name: string;
  /** Who has the budget. */
  readonly holder: string;
  /** Requests a second. */
  readonly rates: string;
  readonly mode: 'enforced' | 'dry run' | 'off';
}

interface Rates {
  readonly ReadRate?: number | null;
  readonly WriteRate?: number | null;
}

const MODES: Readonly<Record<string, Limit['mode']>> = { enforcing: 'enforced', disabled: 'off' };

/** `500 reads, 50 writes` */
const ratesText = ({ ReadRate, WriteRate }: Rates, isLimit: (rate: number) => boolean): string =>
  Object.entries({ read: ReadRate, write: WriteRate })
    .flatMap(([word, rate]) => (typeof rate === 'number' && isLimit(rate) ? [counted(rate, word)] : []))
    .join(', ');

/** Of a `control-plane-request-limit`, where 0 is no limit, and kinds of requests are members with rates. */
export function clientLimit(entry: ConfigEntry): Limit {
  const { Mode = '', Source } = entry as { readonly Mode?: string; readonly Source?: string };
  const textOf = (rates: unknown): string => ratesText(rates ?? {}, (rate) => rate > 0);
  const ofKinds = Object.entries(entry).map(([name, rates]) => textOf(rates) && `${name}: ${textOf(rates)}`);
  return {
    ...{ kind: entry.Kind, name: entry.Name, holder: Source === 'token' ? 'each token' : 'each address' },
    rates: [textOf(entry), ...ofKinds].filter(Boolean).join('; ') || 'unlimited',
    mode: MODES[Mode] ?? 'dry run',
  };
}

/** Of the `rate-limit`, where 0 refuses everything. */
export function commonLimit(entry: ConfigEntry): Limit {
  const rates = ratesText((entry as { readonly config?: Rates }).config ?? {}, () => true) || 'unlimited';
  return { kind: entry.Kind, name: entry.Name, holder: 'all clients together', rates, mode: 'enforced' };
}

interface InstanceLevel {
  readonly RequestsPerSecond?: number;
  readonly DryRun?: boolean;
  readonly Routes?: readonly RouteLimit[] | null;
}

interface RouteLimit {
  readonly PathExact?: string;
  readonly PathPrefix?: string;
  readonly PathRegex?: string;
  readonly RequestsPerSecond: number;
}

const routeText = ({ PathExact, PathPrefix, PathRegex, RequestsPerSecond }: RouteLimit): string =>
  `${PathExact || PathRegex || `${PathPrefix}*`}: ${counted(RequestsPerSecond, 'request')}`;

/** Of a `service-defaults`; undefined if it has none. */
export function serviceLimit(entry: ConfigEntry): Limit | undefined {
  const { RateLimits } = entry as { readonly RateLimits?: { readonly InstanceLevel?: InstanceLevel } | null };
  const { RequestsPerSecond = 0, DryRun, Routes } = RateLimits?.InstanceLevel ?? {};
  const own = RequestsPerSecond > 0 ? [counted(RequestsPerSecond, 'request')] : [];
  const rates = [...own, ...(Routes ?? []).map(routeText)].join('; ');
  if (rates === '') return undefined;
  return { kind: entry.Kind, name: entry.Name, holder: 'each instance', rates, mode: DryRun ? 'dry run' : 'enforced' };
}
