import { PEERING } from '@tribune/model';
import { loadService } from '@tribune/protocol';
import type { Command, Delta, ReadTables } from '@tribune/state-store';
import { ArchiveError } from '../archive/archive-error';
import type { PackedValue } from '@tribune/platform/msgpack';
import { inPartition, tenant, type StoredName } from '@tribune/tenancy';
import { OTHER_TENANTS, validName } from './consul-tenants';

/** Types of records, and of requests in the log. */
const WRITE = 35;
const DELETE = 36;
const TERMINATE = 37;
const SECRETS = 40;
export const PEERING_RECORD = { peering: WRITE, secrets: SECRETS } as const;

interface StoredPeering {
  readonly ID: string;
  readonly Name: string;
  readonly Partition: string;
  readonly Meta: Readonly<Record<string, string>>;
  readonly State: string;
  readonly DeletedAt: object | null;
  /** Of the cluster that this one connects to; '' if the other one connects. */
  readonly PeerID: string;
  readonly PeerCAPems: readonly string[];
  readonly PeerServerName: string;
  readonly PeerServerAddresses: readonly string[];
  readonly ManualServerAddresses: readonly string[];
  readonly Remote: { readonly Datacenter: string } | null;
  /** Decimal. */
  readonly CreateIndex: string;
  readonly ModifyIndex: string;
}

interface StoredSecrets {
  readonly PeerID: string;
  readonly establishment: { readonly SecretID: string } | null;
  readonly stream: { readonly ActiveSecretID: string; readonly PendingSecretID: string } | null;
}

interface SecretsRequest {
  readonly PeerID: string;
  readonly generateToken?: { readonly establishmentSecret: string };
  readonly exchangeSecret?: { readonly pendingStreamSecret: string };
  readonly promotePending?: { readonly activeStreamSecret: string };
  readonly establish?: { readonly activeStreamSecret: string };
}

/** With which both clusters prove who they are: that of an unused token, that of the stream, and the one that replaces it. */
interface Secrets {
  readonly secret: string;
  readonly stream: { readonly secret: string; readonly nextSecret?: string | undefined };
}
const NO_SECRETS: Secrets = { secret: '', stream: { secret: '' } };

/** The entry of a peering, as far as it is read here. */
interface OwnPeering extends Partial<Secrets> {
  readonly ID: string;
}

export const storedPeerings = (): ReturnType<typeof loadService>['definition'] =>
  loadService('hashicorp.consul.internal.peering.StoredPeerings').definition;
const read = <T>(method: 'Snapshot' | 'Write' | 'Delete', side: 'request' | 'response', content: Buffer): T =>
  storedPeerings()[method]![`${side}Deserialize`](content) as T;

/** Peerings in a snapshot. Their secrets stand behind them. */
export class ConsulPeerings {
  private readonly byId = new Map<string, StoredPeering>();

  /** Undefined for records about something else. */
  rowsOf(type: number, value: PackedValue): readonly Delta[] | undefined {
    if (type !== WRITE && type !== SECRETS) return undefined;
    if (!Buffer.isBuffer(value)) throw new ArchiveError('a peering is not Protobuf');
    if (type === WRITE) {
      const stored = read<StoredPeering>('Snapshot', 'request', value);
      this.byId.set(stored.ID, stored);
      return rowOf(stored, NO_SECRETS);
    }
    const { PeerID, establishment, stream } = read<StoredSecrets>('Snapshot', 'response', value);
    const stored = this.byId.get(PeerID);
    const secret = stream?.ActiveSecretID ?? '';
    const secrets = { secret: establishment?.SecretID ?? '', stream: { secret, ...next(stream?.PendingSecretID) } };
    return stored ? rowOf(stored, secrets) : [];
  }
}

type Named = Pick<StoredPeering, 'Partition' | 'Name'>;

const entryName = ({ Partition, Name }: Named): StoredName =>
  inPartition(tenant(validName('Partition', Partition)).partition, Name);

const next = (nextSecret = ''): object => (nextSecret === '' ? {} : { nextSecret });

function rowOf(stored: StoredPeering, secrets: Secrets): readonly Delta[] {
  if (stored.DeletedAt) return [];
  const indexes = { createIndex: Number(stored.CreateIndex), modifyIndex: Number(stored.ModifyIndex) };
  const value = JSON.stringify(ownPeering(stored, secrets));
  return [
    { table: 'entries', op: 'put', row: { kind: PEERING, name: entryName(stored), value, session: '', ...indexes } },
  ];
}

/** As it is stored here. What has been imported comes again with the next stream, as do the authorities of the peer. */
function ownPeering(stored: StoredPeering, { secret, stream }: Secrets): OwnPeering {
  const { ID, Name, Meta, PeerID: peerId, PeerCAPems: authorities, PeerServerName: serverName } = stored;
  const isFixed = stored.ManualServerAddresses.length > 0;
  const addresses = isFixed ? stored.ManualServerAddresses : stored.PeerServerAddresses;
  const State = stored.State === 'TERMINATED' ? stored.State : stream.secret === '' ? 'PENDING' : 'ACTIVE';
  const own = {
    ...{ ID, Name, State, Meta: Object.keys(Meta).length > 0 ? Meta : null },
    Remote: { Partition: '', Datacenter: stored.Remote?.Datacenter ?? '' },
    ...(peerId !== '' && { contact: { addresses, authorities, serverName, ...(isFixed && { isFixed }) } }),
    ...{ secret, stream: { ...(peerId !== '' && { peerId }), ...stream } },
  };
  return own;
}

export const isPeeringRequest = (type: number): boolean => type >= WRITE && type <= SECRETS;

/** What a request in the log does to the peerings. */
export function peeringCommands(type: number, content: Buffer, tables: ReadTables): readonly (Command | string)[] {
  const found = (id: string) =>
    tables.entries
      .ofKind(PEERING)
      .map(({ name, value }) => ({ name, own: JSON.parse(value) as OwnPeering }))
      .find(({ own }) => own.ID === id);
  const set = (name: StoredName, own: object): Command[] => [
    { type: 'entry-set', kind: PEERING, name, value: JSON.stringify(own) },
  ];
  if (type === DELETE) {
    const named = read<Named>('Delete', 'request', content);
    return [{ type: 'entry-delete', kind: PEERING, name: entryName(named) }];
  }
  if (type === TERMINATE) {
    const known = found(read<{ readonly ID: string }>('Delete', 'response', content).ID);
    return known ? set(known.name, { ...known.own, State: 'TERMINATED' }) : [];
  }
  if (type === SECRETS) {
    const request = read<SecretsRequest>('Write', 'response', content);
    const known = found(request.PeerID);
    if (!known) return [];
    const { secret, stream } = changedSecrets(secretsOf(known.own), request);
    const State = stream.secret === '' ? 'PENDING' : 'ACTIVE';
    return set(known.name, { ...known.own, State, secret, stream: { ...known.own.stream, ...stream } });
  }
  if (type !== WRITE) return [];
  const { Peering: stored, SecretsRequest: request } = read<{
    readonly Peering: StoredPeering;
    readonly SecretsRequest: SecretsRequest | null;
  }>('Write', 'request', content);
  if (entryName(stored) !== stored.Name) return [OTHER_TENANTS];
  if (stored.DeletedAt) return [{ type: 'entry-delete', kind: PEERING, name: stored.Name }];
  const before = secretsOf(found(stored.ID)?.own);
  return set(stored.Name, ownPeering(stored, request ? changedSecrets(before, request) : before));
}

const secretsOf = (own: OwnPeering | undefined): Secrets => {
  const { secret = '', stream = NO_SECRETS.stream } = own ?? {};
  return { secret, stream: { secret: stream.secret, ...next(stream.nextSecret) } };
};

function changedSecrets({ secret, stream }: Secrets, request: SecretsRequest): Secrets {
  const { generateToken: made, exchangeSecret: used, promotePending: promoted, establish } = request;
  if (made) return { secret: made.establishmentSecret, stream };
  if (used) return { secret: '', stream: { ...stream, nextSecret: used.pendingStreamSecret } };
  const active = promoted ?? establish;
  return active ? { secret, stream: { secret: active.activeStreamSecret, nextSecret: undefined } } : { secret, stream };
}
