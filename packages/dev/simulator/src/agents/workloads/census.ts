import type { Agent } from '../deployment';
import type { Census } from '../history';
import { LOCAL_SERVICE, TOKENS } from '../settings';
import type { Workload } from './workload';

interface Question {
  readonly path: string;
  readonly token?: string;
  nodesIn(body: never, agents: readonly Agent[]): readonly string[];
}

type Kind = Exclude<Census['kind'], 'receivers of an event'>;

const ALIVE = 1;

const instanceNodes = (rows: { Node: { Node: string } }[]): string[] => rows.map(({ Node }) => Node.Node);

const QUESTIONS: Record<Kind, Question> = {
  voters: {
    ...{ path: '/operator/raft/configuration', token: TOKENS.operator },
    // A server with a new disk is not the voter that had its name and address.
    nodesIn: ({ Servers }: { Servers: { ID: string; Voter: boolean }[] }, agents) =>
      agents.filter(({ nodeId }) => Servers.some(({ ID, Voter }) => Voter && ID === nodeId)).map(({ name }) => name),
  },
  members: {
    path: '/agent/members',
    nodesIn: (members: { Name: string; Status: number }[], agents) =>
      agents
        .map(({ name }) => name)
        .filter((name) => members.some(({ Name, Status }) => Name === name && Status === ALIVE)),
  },
  servers: { path: '/health/service/consul?passing', token: TOKENS.operator, nodesIn: instanceNodes },
  instances: { path: `/health/service/${LOCAL_SERVICE}`, nodesIn: instanceNodes },
  'passing instances': { path: `/health/service/${LOCAL_SERVICE}?passing`, nodesIn: instanceNodes },
};

export async function count(workload: Workload, agent: Agent, kind: Kind): Promise<void> {
  const { path, token, nodesIn } = QUESTIONS[kind];
  const sentMs = workload.nowMs;
  const { status, text } = await workload.http(agent, { path, token });
  const nodes = status === 200 ? nodesIn(JSON.parse(text) as never, workload.cluster.agents) : undefined;
  workload.history.censuses.push({ kind, agent: agent.name, sentMs, receivedMs: workload.nowMs, nodes });
}

/** Asks an agent for the voters, the members, and the instances of the servers and of the agents' service. */
export async function takeCensus(workload: Workload, agent: Agent): Promise<void> {
  for (const kind of Object.keys(QUESTIONS) as Kind[]) await count(workload, agent, kind);
}
