import type { AgentUnderTest } from './agent';

const CLIENTS = 12;
const KEYS = 6;

/**
 * Clients that send their next request when they have the answer: each to the agents in turn, every second one a write, the
 * others linearizable reads. Resolves with the number of requests.
 */
export async function waitingClients(agents: readonly AgentUnderTest[], seconds: number): Promise<number> {
  const endMs = performance.now() + seconds * 1_000;
  let count = 0;
  const client = async (first: number): Promise<void> => {
    for (let turn = first; performance.now() < endMs; turn++) {
      const agent = agents[turn % agents.length]!;
      const path = `/v1/kv/waiting/${count % KEYS}`;
      if (Math.floor(turn / agents.length + first) % 2 === 0) await agent.put(path, String(turn));
      else await read(agent, `${path}?consistent`);
      count++;
    }
  };
  await Promise.all(Array.from({ length: CLIENTS }, (_, i) => client(i)));
  return count;
}

async function read(agent: AgentUnderTest, path: string): Promise<void> {
  const { status, body } = await agent.send('GET', path);
  if (status !== 200 && status !== 404) throw new Error(`${agent.name}: GET ${path} answered ${status}: ${body}`);
}
