import { optionalUint, type Flag, type FlagValues } from '../../flags/flag';
import { readableBytes } from '../../output/readable-bytes';

export const LIMITS = ['Keys', 'Bytes', 'Instances', 'Sessions', 'RequestsPerSecond'] as const;
type Limit = (typeof LIMITS)[number];

/** A limit that is absent or 0 does not apply. */
export type Quota = Readonly<Partial<Record<Limit, number>>>;

const UNITS = ['', 'KB', 'MB', 'GB'];

const size = (help: string): Flag<bigint | undefined> => ({
  ...optionalUint(help, 'size'),
  add: (_, given) => {
    const [, digits, unit = ''] = /^(\d+)([KMG]B)?$/.exec(given.toUpperCase()) ?? [];
    if (digits === undefined) throw new Error('expected a number of bytes, or a size such as 64MB');
    return BigInt(digits) * 1024n ** BigInt(UNITS.indexOf(unit));
  },
});

export const quotaFlags = {
  'quota-bytes': size('The maximum size of everything in the namespace, such as 64MB. 0 means no limit.'),
  'quota-instances': optionalUint('The maximum number of service instances. 0 means no limit.', 'uint'),
  'quota-keys': optionalUint('The maximum number of keys. 0 means no limit.', 'uint'),
  'quota-requests': optionalUint('The maximum number of requests per second. 0 means no limit.', 'uint'),
  'quota-sessions': optionalUint('The maximum number of sessions. 0 means no limit.', 'uint'),
};

const FLAGS: Readonly<Record<Limit, keyof typeof quotaFlags>> = {
  Keys: 'quota-keys',
  Bytes: 'quota-bytes',
  Instances: 'quota-instances',
  Sessions: 'quota-sessions',
  RequestsPerSecond: 'quota-requests',
};

/** Returns the quota with the limits that the flags name, or undefined if they name none. */
export function quotaFrom(flags: FlagValues<typeof quotaFlags>, before: Quota | null = {}): Quota | undefined {
  const given = LIMITS.filter((limit) => flags[FLAGS[limit]] !== undefined);
  if (given.length === 0) return undefined;
  return { ...before, ...Object.fromEntries(given.map((limit) => [limit, Number(flags[FLAGS[limit]])])) };
}

export const amountText = (limit: Limit, amount: number): string =>
  limit === 'Bytes' ? readableBytes(amount) : String(amount);
