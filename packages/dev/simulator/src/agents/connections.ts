import { TcpSocket } from '../machine/tcp-socket';
import type { SimAgent } from './agent';
import type { Cluster } from './cluster';
import { DividedAgent } from './divided-agent';

/** Makes new connections between an agent and these others fail in both directions. Returns the repairs. */
export function blockConnections(
  { network, timeline }: Cluster,
  { machine }: SimAgent,
  others: readonly SimAgent[],
): (() => void)[] {
  const verdict = timeline.pick(['reject', 'drop'] as const);
  return others
    .filter((other) => other.machine !== machine)
    .flatMap((other) => [
      network.block(machine, other.machine, verdict),
      network.block(other.machine, machine, verdict),
    ]);
}

/** Returns the open connections between an agent's programs and the machines of these others. */
export function connectionsOf(agent: SimAgent, others: readonly SimAgent[]): TcpSocket[] {
  const programs = agent instanceof DividedAgent ? agent.names.flatMap((name) => agent.instancesOf(name)) : [agent];
  const hosts = others.filter((other) => other !== agent).map(({ machine }) => machine.host);
  return programs
    .flatMap(({ process }) => [...process.sockets].filter((socket) => socket instanceof TcpSocket))
    .filter(({ remote }) => remote && hosts.includes(remote.host));
}
