import type { peeringRecord, ValueOf } from '@tribune/http-api';
import { PEERING } from '@tribune/model';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { exportedName } from './stream/exported-name';

/** Another cluster that exchanges services with this one. */
export interface Peering {
  readonly ID: string;
  /** It is qualified with the partition that has the peering. */
  readonly Name: StoredName;
  readonly Meta: Readonly<Record<string, string>> | null;
  /** `TERMINATED`: the other cluster has deleted the peering. */
  readonly State: 'PENDING' | 'ACTIVE' | 'TERMINATED';
  readonly Remote: { readonly Partition: string; readonly Datacenter: string };
  /** How to reach the other cluster; none before it has used the peering token. */
  readonly contact?: PeerContact;
  /** It has stopped to answer one of the servers here. For the history: each server answers what it sees itself. */
  readonly isFailing?: boolean | undefined;
  /** That of a peering token which was not used yet; '' for none. */
  readonly secret: string;
  /** None before the token is used. An active peering without it was stored before 0.2.0, and needs a new token. */
  readonly stream?: PeeringStream | undefined;
}

export interface PeeringStream {
  /** The other cluster's id of the peering, if this one connects to it. */
  readonly peerId?: string;
  /** Who connects proves with it who it is. '' before the first stream. */
  readonly secret: string;
  /** Takes the place of the secret as soon as it is used. */
  readonly nextSecret?: string | undefined;
  /** The server here that has the stream, or had it last. */
  readonly server?: string | undefined;
  /** The process of that server, which can have several. */
  readonly process?: string;
}

export interface PeerContact {
  /** `host:port` of its gRPC listeners. */
  readonly addresses: readonly string[];
  /** Certificate authorities of its servers; none: no TLS. PEM. */
  readonly authorities: readonly string[];
  readonly serverName: string;
  /** The addresses were given with the token, and do not follow the servers. */
  readonly isFixed?: boolean;
}

export const peeringOf = (row: EntryRow): Peering => JSON.parse(row.value) as Peering;

/** `pending`, `active`, `failing` or `terminated`. */
export function stateIn({ State, isFailing }: Pick<Peering, 'State' | 'isFailing'>): string {
  return State === 'ACTIVE' && isFailing ? 'failing' : State.toLowerCase();
}

export function peeringNamed({ entries }: ReadTables, name: StoredName): Peering | undefined {
  const row = entries.named(PEERING, name);
  return row && peeringOf(row);
}

/** By the id that this cluster has given it. */
export const peeringWithId = ({ entries }: ReadTables, id: string): Peering | undefined =>
  entries
    .ofKind(PEERING)
    .map(peeringOf)
    .find(({ ID }) => ID === id);

/** What is known of the connection to a peer. */
export interface PeerStatus {
  readonly isFailing: boolean;
  /** Names of the services that it exports to this cluster. */
  readonly imported: readonly StoredName[];
  /** When it last answered. Milliseconds since the Unix epoch; 0 if another server knows it. */
  readonly heardMs: number;
}

/** What its users see, without secrets. */
export function shownPeering(
  row: EntryRow,
  status: PeerStatus | undefined,
  exported: readonly StoredName[],
  hasTenants: boolean,
): ValueOf<typeof peeringRecord> {
  const { ID, Name, Meta, State, Remote, contact } = peeringOf(row);
  const time = status?.heardMs ? new Date(status.heardMs).toISOString() : null;
  const names = (list: readonly StoredName[] = []): readonly string[] | null =>
    list.length === 0 ? null : hasTenants ? list.map(exportedName) : list;
  return {
    ID,
    Name,
    Meta: Meta ?? null,
    State: State === 'ACTIVE' && status?.isFailing !== false ? (status ? 'FAILING' : 'ESTABLISHING') : State,
    PeerServerName: contact?.serverName ?? '',
    PeerServerAddresses: contact?.addresses ?? null,
    StreamStatus: {
      ImportedServices: names(status?.imported),
      ExportedServices: State === 'ACTIVE' ? names(exported) : null,
      LastHeartbeat: time,
      LastReceive: time,
      LastSend: time,
    },
    CreateIndex: row.createIndex,
    ModifyIndex: row.modifyIndex,
    Remote,
  };
}
