/** `node bin/rates.mjs`: how often a client agent can serve one repeated request. */
import { type Command, invocationOf } from './production/options';
import { compareRates, RATE_SIZES, type RateName, RATES, type RateSizes } from './production/rates';
import { printComparison } from './production/tables';

const COMMAND: Command<RateName, RateSizes> = {
  description: `Clients repeat one request at a client agent of three servers, with ACLs and TLS. Prints a Markdown table.
Needs wrk and dnsperf.`,
  parts: RATES,
  options: {
    'warm-up': { default: RATE_SIZES['warm-up'], meaning: 'seconds of each load before its measurement' },
    seconds: { default: RATE_SIZES.seconds, meaning: 'duration of each measurement' },
  },
};

export async function main(argv: readonly string[]): Promise<void> {
  const invocation = invocationOf(argv, COMMAND);
  if (!invocation) return;
  const { programs, only, values } = invocation;
  printComparison('requests per second', programs, await compareRates(programs, only, values));
}
