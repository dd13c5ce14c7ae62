import { Directory, File } from '../../machine/disk';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { AUDIT_LOG, SNAPSHOTS } from './switches';

/** Another server may first have to wait for the end of the former one's session and lock delay. */
const TAKEOVER_MS = 60_000;
const AUDIT_MS = 5_000;

const snapshotsOf = ({ servers }: Cluster): string[] =>
  servers.flatMap(({ machine }) => {
    const directory = machine.disk.find(SNAPSHOTS.path);
    return directory instanceof Directory ? [...directory.entries.keys()].filter((name) => name.endsWith('.snap')) : [];
  });

/** Rejects unless a server saves a further scheduled snapshot. */
export function expectSnapshot(cluster: Cluster): Promise<void> {
  const before = snapshotsOf(cluster);
  const hasNew = (): boolean => snapshotsOf(cluster).some((name) => !before.includes(name));
  return cluster.until('scheduledWork: a further snapshot', hasNew, SNAPSHOTS.intervalMs + TAKEOVER_MS);
}

/** Rejects unless a request at this agent reaches its audit log. */
export async function expectAudit(cluster: Cluster, agent: SimAgent): Promise<void> {
  const path = `/kv/audited/${Math.floor(cluster.timeline.nowMs)}`;
  await cluster.ask(agent, `DELETE ${path}`);
  const isLogged = (): boolean => {
    const file = agent.machine.disk.find(AUDIT_LOG);
    return file instanceof File && file.read().includes(path);
  };
  await cluster.until(`scheduledWork: a line in the audit log of ${agent.name}`, isLogged, AUDIT_MS);
}
