import { isIPv4 } from 'node:net';
import { parseArgs } from 'node:util';

export const NAMES: readonly string[] = ['server-1', 'server-2', 'server-3', 'client-1', 'client-2', 'client-3'];

export const USAGE = `Usage: npm run test:endurance -- [options]

  --hosts A,B,C,D,E,F  the IPv4 addresses of three servers and three client agents (default: hosts in the lab)
  --hours N            the duration (default: 2)
  --seed N             chooses the mix (default: 1)
  --scale N            multiplies the request rates of the mix (default: 0.1)
  --from DIRECTORY     the packages that are installed first (default: those of the previous release)
  --to DIRECTORY       the packages of the upgrade (default: those of this checkout)
  --out DIRECTORY      where the log, the samples and the plot go (default: dist/endurance)`;

export interface Options {
  readonly hosts: readonly string[] | undefined;
  readonly hours: number;
  readonly seed: number;
  readonly scale: number;
  readonly from: string | undefined;
  readonly to: string | undefined;
  readonly out: string;
}

export function optionsOf(args: string[]): Options {
  const text = { type: 'string' } as const;
  const { values } = parseArgs({
    args,
    options: { hosts: text, hours: text, seed: text, scale: text, from: text, to: text, out: text },
  });
  const positive = (name: 'hours' | 'seed' | 'scale', preset: number): number => {
    const value = Number(values[name] ?? preset);
    if (value > 0 && value < Infinity) return value;
    throw new Error(`--${name} must be a positive number, not "${values[name]}"`);
  };
  const { from, to, out = 'dist/endurance' } = values;
  const hosts = values.hosts?.split(/[\s,]+/).filter(Boolean);
  if (hosts && (hosts.length !== NAMES.length || new Set(hosts.filter((host) => isIPv4(host))).size !== NAMES.length))
    throw new Error(`--hosts needs ${NAMES.length} different IPv4 addresses, not "${values.hosts}"`);
  return {
    hosts,
    from,
    to,
    out,
    hours: positive('hours', 2),
    seed: positive('seed', 1),
    scale: positive('scale', 0.1),
  };
}
