import type { SimAgent } from '../agent';
import type { Census } from '../history';
import { LOCAL_SERVICE, TOKENS } from '../settings';
import type { Workload } from './workload';

interface Question {
  readonly path: string;
  readonly token?: string;
  nodesIn(body: never): readonly string[];
}

const ALIVE = 1;

const instanceNodes = (rows: { Node: { Node: string } }[]): string[] => rows.map(({ Node }) => Node.Node);

const QUESTIONS: Record<Census['kind'], Question> = {
  voters: {
    ...{ path: '/operator/raft/configuration', token: TOKENS.operator },
    nodesIn: ({ Servers }: { Servers: { Address: string; Voter: boolean }[] }) =>
      // A server's name is unknown while gossip does not list it, but its address is not.
      Servers.filter(({ Voter }) => Voter).map(({ Address }) => Address.replace(/^.*\.(\d+):.*$/, 'server-$1')),
  },
  members: {
    path: '/agent/members',
    nodesIn: (members: { Name: string; Status: number }[]) =>
      members.filter(({ Status }) => Status === ALIVE).map(({ Name }) => Name),
  },
  instances: { path: `/health/service/${LOCAL_SERVICE}`, nodesIn: instanceNodes },
  'passing instances': { path: `/health/service/${LOCAL_SERVICE}?passing`, nodesIn: instanceNodes },
};

/** Asks an agent for the voters, the members and the instances that the agents have registered. */
export async function takeCensus(workload: Workload, agent: SimAgent): Promise<void> {
  for (const [kind, { path, token, nodesIn }] of Object.entries(QUESTIONS) as [Census['kind'], Question][]) {
    const sentMs = workload.nowMs;
    const { status, text } = await workload.http(agent, { path, token });
    const nodes = status === 200 ? nodesIn(JSON.parse(text) as never) : undefined;
    workload.history.censuses.push({ kind, agent: agent.name, sentMs, receivedMs: workload.nowMs, nodes });
  }
}
