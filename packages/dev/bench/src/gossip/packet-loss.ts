import { seededRandom, sleep, systemClock } from '@tribune/platform';
import type { ProfileName } from '@tribune/gossip';
import { PoolMember } from './pool-member';
import { LossyRelay } from '@tribune/gossip/testing';
import { seesAlive, watchFailures } from './process-pool';

/**
 * False positives with packet loss, and with blocked UDP and working TCP. Each agent is a separate process behind a
 * relay.
 */
export async function runPacketLoss(agents: number, minutes: number, profile: ProfileName): Promise<void> {
  const random = seededRandom(1);
  const relays = await Promise.all(Array.from({ length: agents }, () => LossyRelay.open(() => random.next())));
  const pool = await Promise.all(relays.map((relay, i) => startBehind(relay, `n${i}`, relays[0]!, profile)));
  const abort = new AbortController();
  try {
    await Promise.all(pool.map((agent) => seesAlive(agent, agents)));
    let verdicts = 0;
    for (const agent of pool) void watchFailures(agent, abort.signal, () => (verdicts += 1));
    for (const loss of [0.3, 1]) {
      verdicts = 0;
      await Promise.all(pool.map((agent) => agent.longestStallMs()));
      const lostBefore = relays.reduce((sum, { lost }) => sum + lost, 0);
      for (const relay of relays) relay.loss = loss;
      await sleep(systemClock, minutes * 60_000);
      const lost = relays.reduce((sum, relay) => sum + relay.lost, 0) - lostBefore;
      const stalls = await Promise.all(pool.map((agent) => agent.longestStallMs()));
      const cells = [
        `${agents} agents`,
        `${loss * 100} % of UDP lost`,
        `${minutes} min`,
        `${lost} packets lost`,
        `${verdicts} false positives`,
        `longest stall of a process ${Math.round(Math.max(...stalls))} ms`,
      ];
      process.stdout.write(`| ${cells.join(' | ')} |\n`);
      for (const relay of relays) relay.loss = 0;
    }
  } finally {
    abort.abort();
    await Promise.all(pool.map((agent) => agent.kill()));
    await Promise.all(relays.map((relay) => relay.close()));
  }
}

async function startBehind(
  relay: LossyRelay,
  name: string,
  first: LossyRelay,
  profile: ProfileName,
): Promise<PoolMember> {
  const join = relay === first ? [] : [`--join=127.0.0.1:${first.port}`];
  const agent = await PoolMember.start(name, [`--profile=${profile}`, `--advertise-port=${relay.port}`, ...join]);
  relay.relayTo(agent.ports.lanPort);
  return agent;
}
