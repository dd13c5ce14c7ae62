import { isDeepStrictEqual } from 'node:util';
import { sleep, type Clock, type Logger } from '@tribune/platform';
import { PEER_MESH, type PeerMesh, type Trust } from '@tribune/model';
import { usableAddresses } from '../encryption';
import { peeringWithId, type Peering } from '../peering';
import type { ImportChange } from './imports';
import { importedMesh, importedNames, instanceEntries, serviceEntries } from './imported-rows';
import type { PeeringRows } from './peering-rows';
import { checkKeepsDomain, otherWithDomain, trustDomainIn } from './trust-domain';

/** What proxies need is one entry for all services, and a stream begins with many of them. Milliseconds. */
const MESH_PAUSE_MS = 100;

const SHARED_DOMAIN =
  'the peer shares its trust domain: the mesh accepts callers only from the certificate authority that had it first';

type PeerTrust = Trust & Pick<PeerMesh, 'partition'>;

/** Stores what one stream brings. */
export class ImportWriter {
  private trust: PeerTrust | undefined;
  private isWaiting = false;

  constructor(
    private readonly peering: Peering,
    private readonly rows: PeeringRows,
    private readonly clock: Clock,
    private readonly logger: Logger,
    private readonly failed: (error: Error) => void,
  ) {}

  async store(change: ImportChange): Promise<void> {
    const { rows, peering } = this;
    const { tables } = rows.view;
    switch (change.kind) {
      case 'instances':
        await rows.write(instanceEntries(tables, peering.Name, change));
        return this.renewMeshSoon();
      case 'services':
        await rows.write(serviceEntries(tables, peering.Name, change.names));
        return this.renewMeshSoon();
      case 'trust':
        return this.renewTrust(change);
      case 'servers':
        return this.renewServers(change.addresses);
    }
  }

  private async renewTrust(trust: PeerTrust): Promise<void> {
    const { tables } = this.rows.view;
    const { trustDomain } = trust;
    checkKeepsDomain(tables, trustDomain, this.peering.Name);
    const other = otherWithDomain(tables, trustDomain, this.peering.Name);
    if (other !== undefined) this.logger.warn(SHARED_DOMAIN, { trust_domain: trustDomain, shared_with: other });
    this.trust = trust;
    await this.renewMesh();
    await this.forgetFormerRoots(trust);
  }

  /** A root from the peering token must not identify the peer's servers after the peer has dropped it. */
  private async forgetFormerRoots({ trustDomain, roots }: Trust): Promise<void> {
    const isCurrent = (authority: string): boolean => roots.some((root) => root.trim() === authority.trim());
    const edit = ({ contact, ...rest }: Peering): Peering | undefined =>
      contact &&
      roots.length > 0 &&
      trustDomainIn(contact.serverName) === trustDomain &&
      !contact.authorities.every(isCurrent)
        ? { ...rest, contact: { ...contact, authorities: roots } }
        : undefined;
    await this.rows.change(this.peering.ID, edit, 'the roots of the peer have changed');
  }

  private renewMeshSoon(): void {
    if (this.isWaiting) return;
    this.isWaiting = true;
    void sleep(this.clock, MESH_PAUSE_MS).then(() => {
      this.isWaiting = false;
      return this.renewMesh().catch(this.failed);
    });
  }

  private async renewMesh(): Promise<void> {
    const { rows, peering } = this;
    const { tables } = rows.view;
    const row = tables.entries.get(PEER_MESH, peering.Name);
    const before = row && (JSON.parse(row.value) as PeerMesh);
    const trust = this.trust ?? before;
    const current = peeringWithId(tables, peering.ID);
    if (!trust || current?.State !== 'ACTIVE') return;
    const { trustDomain, roots, partition } = trust;
    const nothing = { ownName: '', gateways: [], services: [] };
    // Until all services have arrived, those that are known go on working.
    const services = importedNames(tables, peering.Name) ? importedMesh(tables, peering.Name) : (before ?? nothing);
    const next: PeerMesh = {
      ...{ datacenter: current.Remote.Datacenter, trustDomain, roots },
      ...{ ownName: services.ownName, gateways: services.gateways, services: services.services },
      ...(partition && { partition }),
      ...serversOf(current),
    };
    if (!isDeepStrictEqual(JSON.parse(JSON.stringify(next)), before))
      await rows.write([{ kind: PEER_MESH, name: peering.Name, value: JSON.stringify(next) }]);
  }

  /** The servers of the peer have changed. Addresses that an operator has given stay. */
  private async renewServers(announced: readonly string[]): Promise<void> {
    const edit = (before: Peering): Peering | undefined => {
      const { contact } = before;
      if (!contact || contact.isFixed) return undefined;
      const addresses = usableAddresses(contact, announced);
      return isDeepStrictEqual(contact.addresses, addresses)
        ? undefined
        : { ...before, contact: { ...contact, addresses } };
    };
    await this.rows.change(this.peering.ID, edit, 'the servers of the peer have changed');
    await this.renewMesh();
  }
}

/** Only the cluster that connects to the other one knows them. */
const serversOf = ({ stream, contact }: Peering): Pick<PeerMesh, 'servers'> =>
  stream?.peerId !== undefined && contact && contact.serverName !== ''
    ? { servers: { serverName: contact.serverName, addresses: contact.addresses } }
    : {};
