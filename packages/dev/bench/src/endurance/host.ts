import type { Host } from '@tribune/simulator/real-agents';
import type { Machine } from './machine';

/** The model gives each instance an address of its own, from a range that is reserved for benchmarks. */
export const INSTANCE_PREFIX = '198.18.';
const RANGE = `${INSTANCE_PREFIX}0.0/16`;

/** Returns a script that makes a machine send its probes of all instances to this address. */
export const redirectionTo = (address: string): string => `nft 'table ip tribune-endurance { chain probes {
  type nat hook output priority -100; ip daddr ${RANGE} dnat to ${address}; }; }'
ip route replace ${RANGE} $(ip -o route get ${address} | grep -o 'dev [^ ]*')`;

let addresses = 0;

/** All applications of the discovery model run in this process. */
export const HOST: Host = {
  require,
  newAddress: () => `${INSTANCE_PREFIX}${(++addresses >> 8) & 255}.${addresses & 255}`,
  command: (agent, line) =>
    (agent as Machine).run(`tribune ${line}`).then(
      (printed) => ({ code: 0, printed }),
      (error: unknown) => ({ code: 1, printed: String(error) }),
    ),
};
