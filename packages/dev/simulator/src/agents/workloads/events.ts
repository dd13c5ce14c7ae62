import { TOKENS } from '../settings';
import type { Workload } from './workload';

/** Gossip reaches a few agents within this time. */
const SPREAD_MS = 3_000;

/** Fires a user event at any agent, and counts the agents that have received it. */
export async function fireEvent(workload: Workload): Promise<void> {
  const { cluster, history, timeline, nowMs: sentMs } = workload;
  const [agent, token] = [workload.anyAgent(), TOKENS.operator];
  const { status, text } = await workload.http(agent, { method: 'PUT', path: '/event/fire/deploy', token });
  await timeline.sleep(SPREAD_MS);
  const lists = await Promise.all(cluster.agents.map((one) => workload.http(one, { path: '/event/list', token })));
  const id = status === 200 ? (JSON.parse(text) as { ID: string }).ID : undefined;
  const nodes = id ? history.agents.filter((_, at) => lists[at]!.text.includes(id)) : undefined;
  history.censuses.push({
    kind: 'receivers of an event',
    agent: agent.name,
    sentMs,
    receivedMs: workload.nowMs,
    nodes,
  });
}
