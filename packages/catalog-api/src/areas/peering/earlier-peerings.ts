import { isDeepStrictEqual } from 'node:util';
import { Inject, Injectable } from '@nestjs/common';
import { serverSecret } from '@tribune/acl';
import {
  peeringNamed,
  PeeringRows,
  peeringWithSecret,
  Peers,
  usesStreams,
  type Exports,
  type PeerContact,
  type Peering,
} from '@tribune/federation';
import type { Caller } from '@tribune/pipeline';
import { HttpError } from '@tribune/platform/http-error';
import { PEER_MESH, PEERING, type PeerMesh } from '@tribune/model';
import { ownChange } from '@tribune/protocol';
import { EntryWrites, Fence, type Requester } from '@tribune/replica';
import type { ReadTables } from '@tribune/state-store';
import type { CatalogApiOptions } from '../../http/options';
import { OPTIONS } from '../../http/tokens';

/** What the cluster that uses a peering token tells the one that made it. */
export interface Introduction {
  readonly Datacenter: string;
  readonly Contact: PeerContact;
  /** Replaces the secret of the token, which is used once. */
  readonly Secret: string;
}

/** Peerings with clusters of earlier versions of Tribune, which ask each other over HTTP, and their change to Consul's protocol. */
@Injectable()
export class EarlierPeerings {
  constructor(
    private readonly writes: EntryWrites,
    private readonly fence: Fence,
    private readonly peers: Peers,
    private readonly rows: PeeringRows,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {
    peers.heard = async (peer, exports) => {
      if (await this.changeProtocol(peer, exports)) return;
      await this.renewContact(peer, exports.Contact);
      await this.renewMesh(peer, exports.Mesh);
    };
    peers.turned = (peer, isFailing) => this.turn(peer, isFailing);
  }

  /** The other cluster has used the token. The request is authorized by the secret in it. */
  async introduced(server: Caller, secret: string, { Datacenter, Contact, Secret }: Introduction): Promise<void> {
    const peering = await this.read((tables) => peeringWithSecret(tables, secret));
    const check = (known: Peering | undefined): Peering => {
      if (known?.State === 'PENDING' && known.secret === secret) return known;
      throw new HttpError(403, 'invalid peering establishment secret');
    };
    const { Name: name } = check(peering);
    const plan = (tables: ReadTables) => {
      const before = check(peeringNamed(tables, name));
      const Remote = { Partition: '', Datacenter };
      const next: Peering = { ...before, State: 'ACTIVE', Remote, contact: Contact, secret: Secret };
      return { name, value: JSON.stringify(next) };
    };
    await this.writes.write(PEERING, plan, server);
    void this.peers.refresh();
  }

  /** The other cluster has deleted the peering. */
  async terminated(secret: string): Promise<void> {
    const peering = await this.read((tables) => peeringWithSecret(tables, secret));
    if (peering) await this.rows.terminate(peering);
  }

  async read<T>(query: (tables: ReadTables) => T): Promise<T> {
    return (await this.fence.read([{ kind: 'entries', of: PEERING }, { kind: 'settings' }], false, query)).value;
  }

  /**
   * As soon as all servers of both clusters know Consul's protocol, the one with the lower id connects to the other. True if the peering
   * does not use the earlier one.
   */
  private async changeProtocol({ ID, Name, stream }: Peering, { PeerID: peerId }: Exports): Promise<boolean> {
    if (stream && peerId === undefined) {
      await this.rows.change(ID, (before) => ({ ...before, stream: undefined }), 'the peer has an earlier version');
      await this.rows.forget(Name);
    }
    if (stream) return true;
    if (peerId === undefined || peerId <= ID || !usesStreams(this.rows.view.tables)) return false;
    const edit = (before: Peering): Peering | undefined =>
      before.stream || before.State !== 'ACTIVE' ? undefined : { ...before, stream: { peerId, secret: before.secret } };
    await this.rows.change(ID, edit, "the peer knows Consul's protocol");
    return true;
  }

  /** The servers or certificates of a peer have changed. */
  private async renewContact({ Name, contact: known }: Peering, heard: PeerContact): Promise<void> {
    const current = { ...heard, ...(known?.isFixed && { addresses: known.addresses, isFixed: true }) };
    if (!known || isDeepStrictEqual(known, current)) return;
    const plan = (tables: ReadTables) => {
      const row = peeringNamed(tables, Name);
      return row && { name: Name, value: JSON.stringify({ ...row, contact: current }) };
    };
    await this.writes.write(PEERING, plan, await this.ownRequest('the servers of the peer have changed'));
  }

  /** The first server that notices it writes it. */
  private async turn({ Name }: Peering, isFailing: boolean): Promise<void> {
    const plan = (tables: ReadTables) => {
      const row = peeringNamed(tables, Name);
      if (row?.State !== 'ACTIVE' || row.stream || Boolean(row.isFailing) === isFailing) return undefined;
      return { name: Name, value: JSON.stringify({ ...row, isFailing: isFailing || undefined }) };
    };
    const reason = isFailing ? 'the peer does not answer' : 'the peer answers again';
    await this.writes.write(PEERING, plan, await this.ownRequest(reason));
  }

  /** All servers hear of a change, and one of them writes it. Proxies read it. */
  private async renewMesh({ Name: name }: Peering, heard: PeerMesh | undefined): Promise<void> {
    const value = heard && JSON.stringify(heard);
    const plan = (tables: ReadTables) => {
      const isNew = tables.entries.get(PEER_MESH, name)?.value !== value;
      const { State, stream } = peeringNamed(tables, name) ?? {};
      return isNew && State === 'ACTIVE' && !stream ? { name, value } : undefined;
    };
    const by = await this.ownRequest('the service mesh of the peer has changed');
    await this.writes.write(PEER_MESH, plan, by, [PEER_MESH, PEERING]);
  }

  private async ownRequest(reason: string): Promise<Requester> {
    return { token: (await this.read(serverSecret)) ?? '', origin: ownChange(this.options.nodeName, reason) };
  }
}
