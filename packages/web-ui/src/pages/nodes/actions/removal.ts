import { problemOf } from '../../../api/problem';
import { call } from '../../../api/request';
import { changedMeanwhile, eachOnce } from '../../../parts/override-writes';
import { settings } from '../../../settings';
import { datacenter } from '../../../shell/router';
import { SERVER_SERVICE } from '../list/node-filter';
import { leaderIn } from '../list/use-leader';
import type { OnNode } from '../on-node';
import { readNodes } from './consequences';

/** Of gossip's check; undefined for a node without an agent. */
const agentStatus = ({ Checks }: OnNode): string | undefined =>
  Checks?.find(({ CheckID }) => CheckID === 'serfHealth')?.Status;

/** Returns their names, with the leader marked if the token may know it. */
export async function runningServers(nodes: readonly OnNode[]): Promise<readonly string[]> {
  const servers = nodes.filter(
    (node) => agentStatus(node) === 'passing' && node.Services?.some(({ Service }) => Service === SERVER_SERVICE),
  );
  if (servers.length === 0) return [];
  const leader = await call('GET /v1/operator/autopilot/state', {}).then(leaderIn, () => undefined);
  return servers.map(({ Node }) => (Node === leader ? `${Node} (the leader)` : Node));
}

/** What somebody who removes a node has decided on. No index covers all of it, so the servers cannot compare it. */
const versionOf = (node: OnNode): string =>
  JSON.stringify([node.ID, node.Address, agentStatus(node), node.Services?.map(({ ModifyIndex }) => ModifyIndex)]);

/** Returns a function that removes the nodes, except those that have changed since. */
export const remover = (nodes: readonly OnNode[]): (() => Promise<unknown>) => eachOnce(nodes, remove);

/** From the catalog and, if its agent has failed, from the members. Without `operator:write` it stays there for three days. */
async function remove(seen: OnNode): Promise<void> {
  const node = seen.Node;
  const [now] = await readNodes([node]);
  if (!now || versionOf(now) !== versionOf(seen)) throw changedMeanwhile(node);
  await call('PUT /v1/catalog/deregister', { lasting: true }, { Node: node });
  // This agent knows only the members of its own datacenter, where another one can have the same name.
  if (agentStatus(now) !== 'critical' || datacenter.peek() !== settings.datacenter) return;
  await call('PUT /v1/agent/force-leave/{node}', { node, prune: true }).catch((error: unknown) => {
    if (problemOf(error).kind !== 'denied') throw error;
  });
}
