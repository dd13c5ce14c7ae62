import { join } from 'node:path';
import type * as Authority from '@tribune/authority/cluster';
import { CLUSTER_CA_FILE, trustedCertificates, type ClusterCa } from '@tribune/model';
import type * as Platform from '@tribune/platform';
import type { File } from '../machine/disk';
import type { SimProcess } from '../machine/process';
import type { SimAgent } from './agent';
import { DATA_DIR } from './settings';

const AUTHORITY = require.resolve('@tribune/authority/cluster');

/** The TLS settings that `tribune cluster init` and `join` write. */
export const clusterCaSettingsOf = (isServer: boolean): object => ({
  cluster_ca: true,
  auto_encrypt: isServer ? { allow_tls: true } : { tls: true },
});

export async function newCaIn(process: SimProcess): Promise<ClusterCa> {
  const { systemClock: clock, systemRandom: random } = process.require<typeof Platform>(
    require.resolve('@tribune/platform'),
  );
  return process.later(0, () => process.require<typeof Authority>(AUTHORITY).newClusterCa('', { clock, random }));
}

/** Prepares the data directory of an agent, as joining does. */
export async function installCa({ machine, isServer }: SimAgent, ca: ClusterCa): Promise<void> {
  const command = machine.spawn();
  await command.later(0, () => {
    command.require<typeof Platform>(require.resolve('@tribune/platform')).makeFolder(DATA_DIR, 0o755);
    const { writeClusterCa, writeTrustedCertificates } = command.require<typeof Authority>(AUTHORITY);
    if (isServer) writeClusterCa(DATA_DIR, ca);
    else writeTrustedCertificates(DATA_DIR, trustedCertificates(ca));
  });
  command.kill();
}

const textIn = ({ machine }: SimAgent, name: string): string =>
  (machine.disk.find(join(DATA_DIR, name)) as File).read().toString();

/** Returns a server's copy of the CA. */
export const caOf = (server: SimAgent): ClusterCa => JSON.parse(textIn(server, 'cluster-ca.json')) as ClusterCa;

export const trustOf = (agent: SimAgent): string => textIn(agent, CLUSTER_CA_FILE);
