import { randomBytes } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { toWrite } from '@tribune/acl';
import {
  contactOf,
  decodePeeringToken,
  encodePeeringToken,
  certificateAdvice,
  exchangeSecret,
  exposedAddress,
  gatewaysToPeers,
  PeeringContact,
  peeringNamed,
  PeeringRows,
  statusOf,
  trustDomainIn,
  type PeerContact,
  type Peering,
  type PeeringToken,
} from '@tribune/federation';
import type { Caller } from '@tribune/pipeline';
import { messageOf, type Clock, type Random } from '@tribune/platform';
import { serverError } from '@tribune/platform/http-error';
import { metadataProblem, partitionOfName, PEER_MESH, PEERING, type PeerMesh } from '@tribune/model';
import { RpcStatus } from '@tribune/protocol';
import { EntryWrites, Fence } from '@tribune/replica';
import type { ReadTables } from '@tribune/state-store';
import { localName, type StoredName } from '@tribune/tenancy';
import { unmetCondition } from '../../../core/calls/refusals';
import type { CatalogApiOptions } from '../../../wiring/options';
import { CLOCK, OPTIONS, RANDOM } from '../../../wiring/tokens';

type Meta = Readonly<Record<string, string>> | null;

const NAME = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;
const RULE =
  "a valid peering name must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character";

/** Peered clusters: creation on both sides, and deletion. */
@Injectable()
export class PeeringService {
  constructor(
    private readonly writes: EntryWrites,
    private readonly fence: Fence,
    private readonly rows: PeeringRows,
    private readonly contact: PeeringContact,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  /** Returns the token that the other cluster needs. An earlier one for the same peer becomes invalid. */
  async generateToken(caller: Caller, name: StoredName, meta: Meta, external: readonly string[]): Promise<string> {
    checkName(name);
    checkMeta(meta);
    await caller.require(toWrite.peering(name));
    const own = await this.contact.own();
    this.requireEncryption({ ...own, addresses: external.length > 0 ? external : own.addresses }, 'this cluster');
    const secret = randomBytes(32).toString('hex');
    const id = this.random.uuid();
    let peerId = id;
    await this.write(caller, name, (row) => {
      // It begins anew.
      const before = row?.State === 'TERMINATED' ? undefined : row;
      if (before?.stream?.peerId !== undefined)
        throw serverError(`cannot create peering with name: "${name}"; there is already an established peering`);
      peerId = before?.ID ?? id;
      // The peer is connected until it uses the new token.
      if (before?.stream) return { ...before, secret };
      const fresh = { ID: id, Name: name, Meta: meta, Remote: { Partition: '', Datacenter: '' } };
      return { ...(before ?? fresh), State: 'PENDING', contact: undefined, isFailing: undefined, secret };
    });
    return encodePeeringToken({
      CA: own.authorities.length > 0 ? own.authorities : null,
      ManualServerAddresses: external.length > 0 ? external : null,
      ServerAddresses: own.addresses,
      ServerName: own.serverName,
      PeerID: peerId,
      EstablishmentSecret: secret,
      Remote: { Partition: partitionOfName(name), Datacenter: this.options.datacenter },
    });
  }

  /** Uses a token of another cluster: both then know each other. */
  async establish(caller: Caller, name: StoredName, text: string, meta: Meta): Promise<void> {
    checkName(name);
    const token = decoded(text);
    checkMeta(meta);
    await caller.require(toWrite.peering(name));
    await this.read((tables) => checkPeer(tables, name, token));
    await this.connect(caller, name, token, meta);
  }

  /** Also on the other side, if it answers. Unless `id` is empty, the peering must have it. */
  async delete(caller: Caller, name: StoredName, id: string): Promise<void> {
    await caller.require(toWrite.peering(name));
    const peering = await this.read((tables) => peeringNamed(tables, name));
    if (!peering) return;
    if (id !== '' && id !== peering.ID) throw unmetCondition('Somebody else has replaced this peering meanwhile.');
    if (peering.State === 'ACTIVE' && peering.stream) await this.rows.rememberDeleted(peering);
    await this.writes.write(PEERING, () => ({ name: peering.Name }), caller);
    await this.rows.forget(peering.Name);
    if (!peering.isFailing) await this.rows.farewell(peering, this.clock);
  }

  private async connect(caller: Caller, name: StoredName, token: PeeringToken, Meta: Meta): Promise<void> {
    const { PeerID, EstablishmentSecret, Remote } = token;
    const contact = contactOf(token);
    const { tables } = this.rows.view;
    const gateways = gatewaysToPeers(tables, this.options.datacenter);
    if (gateways.length > 0 && contact.serverName === '')
      throw serverError(
        'PeerThroughMeshGateways needs ports.grpc_tls on the servers of the cluster that made the token',
      );
    this.requireEncryption(contact, 'the cluster that made the token');
    // They must know the way to the peer before the first connection.
    if (gateways.length > 0 && !tables.entries.get(PEER_MESH, name))
      await this.rows.write([routeTo(name, Remote, contact)]);
    const addresses = [...gateways, ...contact.addresses];
    let secret: string;
    try {
      secret = await exchangeSecret({ ...contact, addresses }, [PeerID, EstablishmentSecret], this.clock);
    } catch (error) {
      if (gateways.length > 0 && !peeringNamed(tables, name)) await this.rows.forget(name);
      if (statusOf(error) === RpcStatus.PERMISSION_DENIED)
        throw serverError('a new peering token must be generated: this one was used, or is not the latest');
      const known = { authorities: contact.authorities, nowMs: this.clock.wallMs() };
      throw serverError(`failed to establish peering: ${certificateAdvice(error, known) ?? messageOf(error)}`);
    }
    const ID = this.random.uuid();
    await this.write(caller, name, (before) => ({
      ...{ ID: before && before.State !== 'TERMINATED' ? before.ID : ID, Name: name, Meta, State: 'ACTIVE' },
      ...{ Remote: { Partition: Remote.Partition, Datacenter: Remote.Datacenter }, contact, secret: '' },
      // One that is open stays so. The next one begins with the new secret.
      stream: { server: before?.State === 'ACTIVE' ? before.stream?.server : undefined, peerId: PeerID, secret },
    }));
  }

  private requireEncryption(contact: PeerContact, acceptor: string): void {
    const address = exposedAddress(contact);
    if (address !== undefined && !this.options.peering.allowsUnencrypted)
      throw serverError(
        `TLS for gRPC must be enabled for a peering at ${address}: set ports.grpc_tls on the servers of ${acceptor}, or peering.allow_unencrypted on those of both clusters`,
      );
  }

  private async read<T>(query: (tables: ReadTables) => T): Promise<T> {
    return (await this.fence.read([{ kind: 'entries', of: PEERING }], false, query)).value;
  }

  private write(
    caller: Caller,
    name: StoredName,
    change: (before: Peering | undefined) => Peering | undefined,
  ): Promise<void> {
    const plan = (tables: ReadTables) => {
      const next = change(peeringNamed(tables, name));
      return next && { name, value: JSON.stringify(next) };
    };
    return this.writes.write(PEERING, plan, caller);
  }
}

/** What mesh gateways need to know of a peer from whom nothing was heard yet. */
function routeTo(name: StoredName, { Datacenter: datacenter }: PeeringToken['Remote'], contact: PeerContact) {
  const { serverName, addresses, authorities: roots } = contact;
  const trustDomain = trustDomainIn(serverName) ?? '';
  const nothing = { ownName: '', gateways: [], services: [] };
  const mesh: PeerMesh = { datacenter, trustDomain, roots, ...nothing, servers: { serverName, addresses } };
  return { kind: PEER_MESH, name, value: JSON.stringify(mesh) };
}

/** Throws if the cluster that made the token cannot be a peer with this name. */
function checkPeer(tables: ReadTables, name: StoredName, token: PeeringToken): void {
  // A peering of a cluster with itself would show every service twice.
  if (tables.entries.ofKind(PEERING).some((row) => (JSON.parse(row.value) as Peering).ID === token.PeerID))
    throw serverError(
      `cannot create a peering within the same cluster "${clusterName(token)}". Refer to the \`exported-services\` documentation if you want to export between partitions without peering`,
    );
  const { State, stream } = peeringNamed(tables, name) ?? {};
  if (stream && stream.peerId === undefined && State !== 'TERMINATED')
    throw serverError(
      `cannot create peering with name: "${name}"; there is an existing peering expecting to be dialed`,
    );
}

const clusterName = ({ ServerName, Remote, PeerID }: PeeringToken): string =>
  ServerName || `server.${Remote.Datacenter}.peering.${PeerID}.consul`;

function checkName(name: string): void {
  if (!NAME.test(localName(name))) throw serverError(`${name} is not a valid peer name: ${RULE}`);
}

function checkMeta(meta: Meta): void {
  const problem = metadataProblem(meta ?? {}, '');
  if (problem !== undefined) throw serverError(`meta tags failed validation: ${problem}`);
}

function decoded(text: string): PeeringToken {
  try {
    return decodePeeringToken(text);
  } catch (error) {
    const { message } = error as Error;
    throw serverError(
      message === 'unexpected EOF' ? `${message}: the peering token is cut off, so copy all of it` : message,
    );
  }
}
