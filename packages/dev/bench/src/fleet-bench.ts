/** `node bin/fleet.mjs`: what many client agents cost, and how soon a change reaches them all. */
import { compareFleets, FLEET_PARTS, FLEET_SIZES, type FleetPart, type FleetSizes } from './production/fleet';
import { type Command, invocationOf } from './production/options';
import { printComparison } from './production/tables';

const COMMAND: Command<FleetPart, FleetSizes> = {
  description:
    'Client agents of three servers, with ACLs and TLS, hold 26 blocking queries each. Prints a Markdown table.',
  parts: FLEET_PARTS,
  options: {
    agents: { default: FLEET_SIZES.agents, meaning: 'client agents; each needs about 60 MiB' },
    rest: { default: FLEET_SIZES.rest, meaning: 'seconds without requests before any measurement' },
    seconds: { default: FLEET_SIZES.seconds, meaning: 'duration of the measurement of idle agents' },
    'warm-up': { default: FLEET_SIZES['warm-up'], meaning: 'changes before the measured ones' },
    changes: { default: FLEET_SIZES.changes, meaning: 'measured changes' },
  },
};

export async function main(argv: readonly string[]): Promise<void> {
  const invocation = invocationOf(argv, COMMAND);
  if (!invocation) return;
  const { programs, only, values } = invocation;
  printComparison('what', programs, await compareFleets(programs, only, values));
}
