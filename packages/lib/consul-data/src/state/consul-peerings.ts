import type { PackedValue } from '@tribune/formats/msgpack';
import { PEERING } from '@tribune/model';
import { loadService } from '@tribune/protocol';
import type { Delta, EntryRow } from '@tribune/state-store';
import { ArchiveError } from '../archive/archive-error';
import { inPartition, tenant, type StoredName } from '@tribune/tenancy';
import { OTHER_TENANTS, validName } from './consul-tenants';
import { rejectIf, type ReplayStep } from './replay-step';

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
  readonly exchangeSecret?: { readonly establishmentSecret: string; readonly pendingStreamSecret: string };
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
  readonly State: string;
  readonly Remote: { readonly Datacenter: string };
  /** Only a cluster that connects to the other one has it. */
  readonly contact?: object;
}

export const storedPeerings = (): ReturnType<typeof loadService>['definition'] =>
  loadService('hashicorp.consul.internal.peering.StoredPeerings').definition;

function read<T>(method: 'Snapshot' | 'Write' | 'Delete', side: 'request' | 'response', content: Buffer): T {
  const deserialize = storedPeerings()[method]![`${side}Deserialize`];
  try {
    return deserialize(content) as T;
  } catch (error) {
    throw new ArchiveError('a peering is not Protobuf', error);
  }
}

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

/** The name of the peering in a record of a snapshot, if its deletion has begun. */
export function deletedPeeringIn(type: number, value: PackedValue): string | undefined {
  const stored = type === WRITE ? read<StoredPeering>('Snapshot', 'request', value as Buffer) : undefined;
  return stored?.DeletedAt ? entryName(stored) : undefined;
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
  const State = stateOf(stored.State, stream);
  const own = {
    ...{ ID, Name, State, Meta: Object.keys(Meta).length > 0 ? Meta : null },
    Remote: { Partition: '', Datacenter: stored.Remote?.Datacenter ?? '' },
    ...(peerId !== '' && { contact: { addresses, authorities, serverName, ...(isFixed && { isFixed }) } }),
    ...{ secret, stream: { ...(peerId !== '' && { peerId }), ...stream } },
  };
  return own;
}

export const isPeeringRequest = (type: number): boolean => type >= WRITE && type <= SECRETS;

/** Replays a request about a peering or its secrets. */
export function replayPeering(step: ReplayStep, type: number, content: Buffer): void {
  if (type === DELETE) finishDeletion(step, entryName(read<Named>('Delete', 'request', content)));
  if (type === TERMINATE) {
    const row = withId(step, read<{ readonly ID: string }>('Delete', 'response', content).ID);
    if (row) step.set({ ...row, value: JSON.stringify({ ...ownOf(row), State: 'TERMINATED' }) });
  }
  if (type === SECRETS) writeSecrets(step, read<SecretsRequest>('Write', 'response', content));
  if (type !== WRITE) return;
  const { Peering: stored, SecretsRequest: request } = read<{
    readonly Peering: StoredPeering;
    readonly SecretsRequest: SecretsRequest | null;
  }>('Write', 'request', content);
  if (entryName(stored) !== stored.Name) return step.leaveOut(OTHER_TENANTS);
  writePeering(step, stored);
  if (request) writeSecrets(step, request);
}

const ownOf = ({ value }: EntryRow): OwnPeering => JSON.parse(value) as OwnPeering;

const withId = ({ tables }: ReplayStep, id: string): EntryRow | undefined =>
  tables.entries.ofKind(PEERING).find((row) => ownOf(row).ID === id);

function finishDeletion(step: ReplayStep, name: StoredName): void {
  const row = step.tables.entries.get(PEERING, name);
  rejectIf(row !== undefined && ownOf(row).State !== 'TERMINATED');
  step.remove(row);
  step.note({ deletedPeerings: (step.notes.deletedPeerings ?? []).filter((other) => other !== name) });
}

function writePeering(step: ReplayStep, stored: StoredPeering): void {
  const { deletedPeerings = [] } = step.notes;
  const name = entryName(stored);
  const row = step.tables.entries.get(PEERING, name);
  const former = row && ownOf(row);
  const isActive = !stored.DeletedAt && stored.State !== 'TERMINATED';
  const dials = stored.PeerServerAddresses.length + stored.ManualServerAddresses.length > 0;
  rejectIf(deletedPeerings.includes(name));
  rejectIf(former ? former.ID !== stored.ID || dials !== 'contact' in former : !isActive || !!withId(step, stored.ID));
  if (stored.DeletedAt) {
    step.remove(row);
    return step.note({ deletedPeerings: [...deletedPeerings, name] });
  }
  const State = stored.State === 'UNDEFINED' && former ? former.State : stored.State;
  const Remote = stored.Remote?.Datacenter ? stored.Remote : (former?.Remote ?? null);
  const secrets = State === 'TERMINATED' ? NO_SECRETS : secretsOf(former);
  step.set({ kind: PEERING, name, value: JSON.stringify(ownPeering({ ...stored, State, Remote }, secrets)) });
}

/** Consul has the secrets in a record of their own, so the indexes of the peering stay. */
function writeSecrets(step: ReplayStep, request: SecretsRequest): void {
  const row = withId(step, request.PeerID);
  rejectIf(row === undefined);
  const own = ownOf(row!);
  const before = secretsOf(own);
  const { exchangeSecret: used, promotePending: promoted, establish } = request;
  rejectIf('contact' in own !== Boolean(establish));
  rejectIf(!!used && (before.secret === '' || before.secret !== used.establishmentSecret));
  rejectIf(!!promoted && promoted.activeStreamSecret !== before.stream.nextSecret);
  const { secret, stream } = changedSecrets(before, request);
  const State = stateOf(own.State, stream);
  const value = JSON.stringify({ ...own, State, secret, stream: { ...own.stream, ...stream } });
  step.transaction.putEntry({ ...row!, value });
}

const stateOf = (given: string, { secret }: Secrets['stream']): string =>
  given === 'TERMINATED' ? given : secret === '' ? 'PENDING' : 'ACTIVE';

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
