import { count, size } from '../../parts/number';

export const LIMITS = ['Keys', 'Bytes', 'Instances', 'Sessions', 'RequestsPerSecond'] as const;
export type Limit = (typeof LIMITS)[number];

/** A limit that is absent or 0 does not apply. */
export type Quota = Readonly<Partial<Record<Limit, number>>>;

export const LIMIT_TITLES: Readonly<Record<Limit, string>> = {
  Keys: 'Keys',
  Bytes: 'Total size',
  Instances: 'Instances',
  Sessions: 'Sessions',
  RequestsPerSecond: 'Requests/s',
};

export const LIMIT_FLAGS: Readonly<Record<Limit, string>> = {
  Keys: 'quota-keys',
  Bytes: 'quota-bytes',
  Instances: 'quota-instances',
  Sessions: 'quota-sessions',
  RequestsPerSecond: 'quota-requests',
};

const UNITS = ['', 'KB', 'MB', 'GB'];

export const amountText = (limit: Limit, amount: number): string => (limit === 'Bytes' ? size(amount) : count(amount));

/** Returns a limit as it stands in a field. Unlike {@link amountText}, it never rounds. */
export function typedLimit(limit: Limit, amount = 0): string {
  if (amount === 0) return '';
  const power = limit === 'Bytes' ? UNITS.findLastIndex((_, at) => amount % 1024 ** at === 0) : 0;
  return `${amount / 1024 ** power} ${UNITS[power]}`.trim();
}

/** Reads what the user has typed. An empty field means no limit. */
export function limitFrom(limit: Limit, typed: string): number {
  if (typed.trim() === '') return 0;
  const [, digits, unit = ''] = /^(\d{1,15})\s*([KMG]B)?$/.exec(typed.trim().toUpperCase()) ?? [];
  if (digits !== undefined && (unit === '' || limit === 'Bytes')) return Number(digits) * 1024 ** UNITS.indexOf(unit);
  throw new Error(`${LIMIT_TITLES[limit]}: write ${limit === 'Bytes' ? 'a size such as 64 MB' : 'a whole number'}.`);
}

/** From this share of a quota on, the page warns. */
const NEARLY_FULL = 0.8;

export const fullnessOf = (used: number, most: number): 'full' | 'nearly' | 'room' =>
  used >= most ? 'full' : used >= most * NEARLY_FULL ? 'nearly' : 'room';
