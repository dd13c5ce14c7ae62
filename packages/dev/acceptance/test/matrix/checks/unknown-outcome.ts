import { setTimeout as sleep } from 'node:timers/promises';
import { management } from '../fixture/callers';
import type { World } from '../fixture/world';
import type { Creation } from './creations';
import type { Report } from './report';

/** A write that needs longer to arrive is checked all the same, but is then repeated or refused instead of interrupted. */
const ARRIVAL_MS = 500;

/** The servers take writes from a client agent, and are killed before they respond. No write that survives may look refused. */
export async function checkUnknownOutcome(world: World, report: Report, all: readonly Creation[]): Promise<void> {
  const { cluster } = world;
  const [leader, ...followers] = cluster.servers.map((server) => cluster.processOf(server));
  leader!.process.signal('SIGSTOP');
  const sending = Promise.all(all.map(({ send }) => send(management)));
  await sleep(ARRIVAL_MS);
  await Promise.all(followers.map((one) => one.kill()));
  // The leader now appends the writes to its log, but cannot commit them.
  leader!.process.signal('SIGCONT');
  await sleep(ARRIVAL_MS);
  await leader!.kill();
  // Of two servers, only the one with the longer log can be elected.
  const restart = (one: typeof leader) => one!.start('-hcl=performance { raft_multiplier = 1 }').ready();
  await Promise.all([leader, followers[0]].map(restart));
  const [responses] = await Promise.all([sending, restart(followers[1])]);
  for (const [at, { operation, isDone }] of all.entries()) {
    const response = responses[at]!;
    if (!response.body.includes('may or may not have been executed') && (await isDone()) !== (response.status === 200))
      report.add(operation, 'the response does not tell what has become of the write', management.name, response);
  }
}
