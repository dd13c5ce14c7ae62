/** True in `bin/soak.mjs`, which runs the tests for longer and needs root and more tools. */
export const IS_SOAK = process.env.TRIBUNE_ROUNDS !== undefined;

/** Number of repetitions of a fault. */
export function rounds(inTests: number): number {
  return Number(process.env.TRIBUNE_ROUNDS ?? inTests);
}

/** Time limit of a round. Each step has a limit of its own, WAIT_MAX_MS. */
export const ROUND_MS = 600_000;

/** The soak command checks performance goals; `npm run test:full` uses limits that hold on overloaded machines. */
export function bound(inSoak: number, inTests: number): number {
  return IS_SOAK ? inSoak : inTests;
}

/** Network namespaces need root, so only the soak command uses them. */
export const NETWORK = process.env.TRIBUNE_NETWORK === 'namespaces' ? 'namespaces' : 'proxied';
