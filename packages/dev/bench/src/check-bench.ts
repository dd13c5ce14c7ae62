/** `node bin/checks.mjs`: what healthy checks cost their agent. */
import { CHECK_PARTS, CHECK_TIMES, compareChecks, type CheckPart, type CheckTimes } from './production/checks';
import { type Command, invocationOf } from './production/options';
import { printComparison } from './production/tables';

const COMMAND: Command<CheckPart, CheckTimes> = {
  description:
    'A client agent of each program, with ACLs and TLS, runs 300 and then 3,000 healthy HTTP checks. Prints a Markdown table.',
  parts: CHECK_PARTS,
  options: {
    interval: { default: CHECK_TIMES.interval, meaning: 'seconds between the runs of a check' },
    'warm-up': {
      default: CHECK_TIMES['warm-up'],
      meaning: 'seconds between the last first result and the measurement',
    },
    seconds: { default: CHECK_TIMES.seconds, meaning: 'duration of the measurement' },
  },
};

export async function main(argv: readonly string[]): Promise<void> {
  const invocation = invocationOf(argv, COMMAND);
  if (!invocation) return;
  const { programs, only, values } = invocation;
  printComparison('what', programs, await compareChecks(programs, only, values));
}
