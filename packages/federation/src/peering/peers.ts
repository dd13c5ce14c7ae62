import type { IncomingHttpHeaders } from 'node:http';
import { askForWhole } from '@tribune/pipeline/forwarding';
import type { ApiPath } from '@tribune/http-api';
import {
  messageOf,
  timeoutSignal,
  TransportSecurity,
  type Clock,
  type Logger,
  type Random,
  type Startable,
  type Timer,
} from '@tribune/platform';
import { PEERING, type PeerMesh } from '@tribune/model';
import { connectTunnel, TunnelAgent, type Tunnel } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { networkTarget } from './network-target';
import { PEER_SECRET } from './peer-secret';
import { peeringOf, type PeerContact, type Peering, type PeerStatus } from './peering';

interface Link {
  /** The contact that it was made for. */
  readonly contact: string;
  readonly tunnel: Tunnel;
  readonly agent: TunnelAgent;
}

export interface PeerAnswer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

/** What a cluster tells another about itself. */
export interface Exports {
  readonly Services: readonly StoredName[];
  readonly Contact: PeerContact;
  /** None without a service mesh. */
  readonly Mesh?: PeerMesh | undefined;
  /** Its id of the peering, if it can do without these questions: by Consul's protocol. */
  readonly PeerID?: string | undefined;
}

export interface PeerQuestion {
  readonly method?: 'GET' | 'POST';
  readonly path: ApiPath;
  readonly body?: string;
  readonly signal?: AbortSignal;
}

/** How often the services of a peer are listed, which also shows whether it answers. Milliseconds. */
const HEARTBEAT_MS = 10_000;
const HOLD_MS = 3_000;
const HEARTBEAT_ANSWER_MS = 10_000;
const ANSWER_BYTES_MAX = 64 << 20;

/**
 * Connections to peered clusters by the protocol of earlier versions of Tribune, until both sides know that of Consul. Also those are asked that do not
 * answer by the latter: they can have an earlier version again.
 */
export class Peers implements Startable {
  private readonly links = new Map<StoredName, Link>();
  private readonly statuses = new Map<string, PeerStatus>();
  /** Whether each was failing when that was last stored. */
  private readonly stored = new Map<string, boolean>();
  private timer: Timer | undefined;
  private changes = 0;

  constructor(
    private readonly view: View,
    private readonly ports: { readonly clock: Clock; readonly random: Random; readonly logger: Logger },
  ) {}

  async start(): Promise<void> {
    this.timer ??= this.schedule();
  }

  async stop(): Promise<void> {
    this.timer?.cancel();
    this.timer = undefined;
    for (const name of [...this.links.keys()]) this.close(name);
  }

  /** What a peer says about itself, with each of its signs of life. */
  heard: (peer: Peering, exports: Exports) => Promise<void> = async () => undefined;

  /** A peer has stopped to answer this server, or answers again. */
  turned: (peer: Peering, isFailing: boolean) => Promise<void> = async () => undefined;

  /** Rises with every change of a status. */
  get revision(): number {
    return this.changes;
  }

  status(name: string): PeerStatus | undefined {
    return this.statuses.get(name);
  }

  /** Throws if the peer cannot be reached. */
  async ask(peer: Pick<Peering, 'Name' | 'contact' | 'secret'>, question: PeerQuestion): Promise<PeerAnswer> {
    const { method = 'GET', path, body, signal } = question;
    const { agent } = this.linkTo(peer.Name, peer.contact!);
    const headers = { [PEER_SECRET]: peer.secret };
    const answer = await askForWhole(agent, { method, path, headers, body, signal }, ANSWER_BYTES_MAX);
    if (!answer.body) throw new Error('its answer is too long or incomplete');
    return { ...answer, body: answer.body.toString() };
  }

  /** Asks all peers now. */
  async refresh(): Promise<void> {
    const peers = this.view.tables.entries.ofKind(PEERING).map(peeringOf);
    const known = new Set(peers.map(({ Name }) => Name));
    for (const name of this.links.keys()) if (!known.has(name)) this.close(name);
    const isAsked = ({ State, stream, isFailing, contact, secret }: Peering): boolean =>
      State === 'ACTIVE' && (!stream || (isFailing === true && contact !== undefined && secret !== ''));
    await Promise.all(peers.filter(isAsked).map((peer) => this.listen(peer)));
  }

  private schedule(): Timer {
    return this.ports.clock.setTimer(HEARTBEAT_MS, () => {
      void this.refresh().finally(() => {
        if (this.timer) this.timer = this.schedule();
      });
    });
  }

  private async listen(peer: Peering): Promise<void> {
    const before = this.statuses.get(peer.Name);
    try {
      const signal = timeoutSignal(HEARTBEAT_ANSWER_MS);
      const { status, body } = await this.ask(peer, { path: '/v1/internal/peering/exports', signal });
      if (status !== 200) throw new Error(body);
      const exports = JSON.parse(body) as Exports;
      this.note(peer.Name, { isFailing: false, imported: exports.Services, heardMs: this.ports.clock.wallMs() });
      await this.store(peer, () => this.heard(peer, exports));
      await this.store(peer, () => this.remember(peer, false));
    } catch (error) {
      if (before?.isFailing !== true)
        this.ports.logger.warn('peer does not answer', { peer: peer.Name, error: messageOf(error) });
      this.note(peer.Name, { imported: [], heardMs: 0, ...before, isFailing: true });
      await this.store(peer, () => this.remember(peer, true));
    }
  }

  /** There may be no leader here. Then it is tried again with the next heartbeat. */
  private async store({ Name: peer }: Peering, write: () => Promise<void>): Promise<void> {
    await write().catch((error: unknown) =>
      this.ports.logger.warn('what is known of a peer was not stored', { peer, error: messageOf(error) }),
    );
  }

  /** Only changes: servers that do not agree would overwrite each other with every heartbeat. */
  private async remember(peer: Peering, isFailing: boolean): Promise<void> {
    if ((this.stored.get(peer.Name) ?? peer.isFailing ?? false) === isFailing) return;
    await this.turned(peer, isFailing);
    this.stored.set(peer.Name, isFailing);
  }

  private note(name: string, status: PeerStatus): void {
    this.statuses.set(name, status);
    this.changes++;
  }

  private linkTo(name: StoredName, contact: PeerContact): Link {
    const text = JSON.stringify(contact);
    const known = this.links.get(name);
    if (known?.contact === text) return known;
    this.close(name);
    const security =
      contact.authorities.length === 0
        ? 'plain'
        : TransportSecurity.trusting('peering', contact.authorities, contact.serverName);
    const servers = (): readonly string[] => contact.addresses.map(networkTarget);
    const tunnel = connectTunnel({ ...this.ports, servers, security, holdMs: HOLD_MS });
    const link = { contact: text, tunnel, agent: new TunnelAgent(tunnel) };
    this.links.set(name, link);
    return link;
  }

  private close(name: StoredName): void {
    const link = this.links.get(name);
    link?.agent.destroy();
    link?.tunnel.close();
    this.links.delete(name);
    this.statuses.delete(name);
    this.stored.delete(name);
  }
}
