import type { Case } from './cases';
import { loneInstance, lookUp, lookUpNode, type ContractCheck } from './contract-check';
import type { Fixture } from './fixtures';
import type { Relay } from './relay';
import type { Finding } from './report';

const SERVICES = ['@unasked1', '@unasked2'];
const NODES = ['@unasked3', '@unasked4'];

/** These exist before the gateway starts. No other case asks for them, so a gateway that keeps its answers must ask the catalog. */
export const UNASKED_FIXTURES: readonly Fixture[] = [...SERVICES, ...NODES].map((name) => loneInstance(name));

/**
 * Records whether the gateway responds in time while its connection is open and the catalog is silent. A busy machine can delay
 * a response, so a failure gets a second outage. Asking again in the same one would pass a gateway that has only keepalive pings.
 */
export async function checkSilentOutage(check: ContractCheck, relay: Relay): Promise<void> {
  const attempt = async (one: Case): Promise<Finding> => {
    const finding = await relay.whileSilent(() => check.askOnce('silent outage', one));
    await check.awaitAnswer(one);
    return finding;
  };
  const kinds = [SERVICES.map((name) => lookUp('service', name)), NODES.map((name) => lookUpNode('node', name))];
  for (const [first, second] of kinds) {
    const finding = await attempt(first!);
    check.findings.push(finding.result === 'pass' ? finding : await attempt(second!));
  }
}
