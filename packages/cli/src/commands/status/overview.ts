import type { Readings } from './readings';

/** In all these records, what could not be read is undefined, and what does not exist is null. */
export interface Overview {
  readonly Leader: string | null | undefined;
  readonly FailureTolerance: number | undefined;
  readonly Servers: readonly Server[] | undefined;
  readonly Versions: Readonly<Record<string, number>> | undefined;
  /** Among those that could be read. */
  readonly NextCertificate: Certificate | null | undefined;
  readonly LastBackup: string | null | undefined;
}

export interface Server {
  readonly ID: string;
  readonly Node: string;
  readonly Address: string;
  readonly Role: 'leader' | 'voter' | 'non-voter';
  /** Only a leader judges that. */
  readonly Healthy: boolean | undefined;
  readonly Responds: boolean | undefined;
  readonly Version: string | undefined;
  readonly DiskFreeBytes: number | undefined;
  readonly DiskRequiredBytes: number | undefined;
  readonly MemoryFull: boolean | undefined;
}

export interface Certificate {
  /** Undefined for the CAs of the cluster and of the mesh. */
  readonly Node?: string;
  readonly Source: 'cert_file' | 'ca_file' | 'cluster_ca' | 'issued' | 'mesh';
  readonly ExpiresAt: string;
}

type Holder = NonNullable<NonNullable<Readings['agent']>['value']>;

export function overviewOf(readings: Readings): Overview {
  const { autopilot, cluster } = readings;
  const servers = serversIn(readings);
  const address = autopilot.value ? undefined : readings.leader.value;
  return {
    Leader: servers ? (servers.find(({ Role }) => Role === 'leader')?.Node ?? null) : address === '' ? null : address,
    FailureTolerance: autopilot.value?.FailureTolerance,
    Servers: servers,
    Versions: cluster.value?.Versions,
    NextCertificate: certificatesIn(readings)[0] ?? (cluster.value && null),
    LastBackup: cluster.value?.LastSnapshotAt,
  };
}

function serversIn({ autopilot, disks }: Readings): readonly Server[] | undefined {
  if (!autopilot.value) return undefined;
  const known = Object.values(autopilot.value.Servers);
  const hasLeader = known.some(({ Status }) => Status === 'leader');
  const servers = known.map(({ ID, Name, Address, Status, Healthy, TribuneVersion }): Server => {
    const report = disks.value?.find((one) => one.ID === ID);
    return {
      ID,
      Node: Name || ID,
      Address,
      Role: Status,
      Healthy: hasLeader ? Healthy : undefined,
      Responds: report?.Answered,
      Version: TribuneVersion,
      DiskFreeBytes: report?.DiskFreeBytes,
      DiskRequiredBytes: report?.DiskRequiredBytes,
      MemoryFull: report?.MemoryFull,
    };
  });
  return servers.sort((a, b) => Number(a.Node > b.Node) - Number(a.Node < b.Node));
}

/** Returns the servers that have told about their certificates, and the agent that was asked. */
export function holdersIn({ cluster, agent }: Readings): readonly Holder[] {
  const all: readonly Holder[] = [...(cluster.value?.Servers ?? []), ...(agent?.value ? [agent.value] : [])];
  return [...new Map(all.map((holder) => [holder.Node, holder])).values()];
}

/** The one that expires first comes first. */
export function certificatesIn(readings: Readings): readonly Certificate[] {
  const all: Certificate[] = holdersIn(readings).flatMap(({ Node, Certificates }) =>
    Certificates.map(({ Source, ExpiresAt }) => ({ ...(Source !== 'cluster_ca' && { Node }), Source, ExpiresAt })),
  );
  const ofMesh = readings.cluster.value?.MeshAuthorityExpiresAt;
  if (ofMesh) all.push({ Source: 'mesh', ExpiresAt: ofMesh });
  return all.sort((a, b) => Date.parse(a.ExpiresAt) - Date.parse(b.ExpiresAt));
}
