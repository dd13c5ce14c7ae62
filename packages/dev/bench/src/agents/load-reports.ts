/** Reads what wrk and dnsperf print. */

export interface Load {
  /** These requests got the expected response. */
  readonly count: number;
  /** This many of them were served per second. */
  readonly rate: number;
  /** These got another response, or none. */
  readonly failed: number;
}

export interface HttpLoad extends Load {
  readonly p99Ms: number;
}

const UNIT_MS: Readonly<Record<string, number>> = { us: 1e-3, ms: 1, s: 1e3, m: 6e4 };

function matchIn(output: string, pattern: RegExp): RegExpExecArray {
  const match = pattern.exec(output);
  if (!match) throw new Error(`The load generator has printed nothing like ${pattern}:\n${output}`);
  return match;
}

const numberIn = (output: string, pattern: RegExp): number => Number(matchIn(output, pattern)[1]);

export function readWrk(output: string): HttpLoad {
  const responses = numberIn(output, /(\d+) requests in/);
  const refused = Number(/Non-2xx or 3xx responses: (\d+)/.exec(output)?.[1] ?? 0);
  const socketErrors = /Socket errors: connect (\d+), read (\d+), write (\d+)/.exec(output)?.slice(1) ?? [];
  const [, p99, unit] = matchIn(output, /99%\s+([\d.]+)(us|ms|s|m)/);
  const count = responses - refused;
  return {
    count,
    rate: count && (numberIn(output, /Requests\/sec:\s+([\d.]+)/) * count) / responses,
    failed: socketErrors.reduce((sum, errors) => sum + Number(errors), refused),
    p99Ms: Number(p99) * UNIT_MS[unit!]!,
  };
}

/** The rate that dnsperf prints includes its wait for lost queries at the end, so the caller gives the duration. */
export function readDnsperf(output: string, expectedCode: string, seconds: number): Load {
  const count = Number(new RegExp(`Response codes:.*\\b${expectedCode} (\\d+)`).exec(output)?.[1] ?? 0);
  return { count, rate: count / seconds, failed: numberIn(output, /Queries sent:\s+(\d+)/) - count };
}
