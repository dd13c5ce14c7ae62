import { secretName } from '@tribune/acl';
import { messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import { DELETED_PEERING, PEERING } from '@tribune/model';
import type { PeerCall } from '@tribune/protocol';
import type { ReadTables } from '@tribune/state-store';
import { displayName, unscoped } from '@tribune/tenancy';
import { unknownImports } from '../migrated-imports';
import { peeringOf, peeringWithId, type Peering, type PeerStatus } from '../peering';
import { ImportWriter } from './import-writer';
import { importedNames } from './imported-rows';
import type { IncomingMessages } from './incoming-messages';
import { Exporter } from './own-exports';
import { PeerStream, type StreamEnd } from './peer-stream';
import type { PeeringRows } from './peering-rows';
import type { OwnResource, Role } from './session';

/** A peer that is back within this time was not failing: another of its servers leads now. Milliseconds. */
export const LOST_MS = 10_000;

export interface StreamsOptions {
  readonly datacenter: string;
  readonly nodeName: string;
  /** It tells this process from the others of its server. */
  readonly process: string;
}

export interface StreamsPorts {
  readonly clock: Clock;
  readonly logger: Logger;
  /** How the peers reach the servers of this cluster. */
  readonly ownServers: () => Promise<OwnResource>;
}

/** The open streams of this server to peered clusters. */
export class PeerStreams {
  private readonly open = new Map<string, PeerStream>();

  constructor(
    private readonly options: StreamsOptions,
    readonly rows: PeeringRows,
    private readonly ports: StreamsPorts,
  ) {}

  /** Rises when a peer says something. */
  get revision(): number {
    return Math.max(0, ...[...this.open.values()].map(({ heardMs }) => heardMs));
  }

  /** Returns when the peer last said something, or 0 if this server has no stream to it. */
  heardMsOf(id: string): number {
    return this.open.get(id)?.heardMs ?? 0;
  }

  /** Exchanges resources until the stream ends. Rejects if it fails. */
  async hold(peering: Peering, call: PeerCall, messages: IncomingMessages, role: Role): Promise<StreamEnd> {
    const { ID, Name } = peering;
    const { clock } = this.ports;
    const logger = this.ports.logger.child(displayName(Name));
    const { view } = this.rows;
    const exporter = new Exporter(Name, this.options.datacenter, clock, (service, bytes) =>
      logger.error('a service has too many instances for the peer', { service, bytes }),
    );
    const writer = new ImportWriter(peering, this.rows, clock, logger, (error) => stream.fail(error));
    const stream = new PeerStream(call, messages, role, {
      ...{ view, clock },
      exports: () => exporter.in(view.tables),
      servers: async () => (role.kind === 'acceptor' ? [await this.ports.ownServers()] : []),
      areImportsUnknown: unknownImports(view.tables, Name) !== undefined,
      store: (change) => writer.store(change),
      opened: () => void this.opened(peering).catch((error: unknown) => stream.fail(error as Error)),
      refused: (reason) => logger.warn('the peer has not stored a resource', { reason }),
    });
    // The other side has noticed before this one that the last stream is broken.
    this.open.get(ID)?.fail(new Error('the peer has opened another stream'));
    this.open.set(ID, stream);
    const running = stream.run();
    // It may be deleted already, and the other cluster is still to hear of it.
    const unfollow = this.followDeletion(ID, stream);
    try {
      const end = await running;
      if (end === 'terminated') await this.rows.terminate(peering);
      if (end === 'deleted') await this.rows.forgetDeleted(peering);
      return end;
    } catch (error) {
      // Who connects tells more.
      if (role.kind === 'acceptor') logger.warn('the stream of the peer has failed', { reason: messageOf(error) });
      throw error;
    } finally {
      unfollow();
      if (this.open.get(ID) === stream) {
        this.open.delete(ID);
        void this.lost(ID);
      }
    }
  }

  close(): void {
    for (const stream of this.open.values()) stream.fail(new Error('this server stops'));
  }

  private readonly isOwn = (stream: Peering['stream']): boolean =>
    stream?.server === this.options.nodeName && stream.process === this.options.process;

  private opened({ ID }: Peering): Promise<void> {
    const { nodeName: server, process } = this.options;
    const edit = (before: Peering): Peering | undefined => {
      const { stream, isFailing, State } = before;
      if (!stream || State === 'TERMINATED' || (this.isOwn(stream) && !isFailing && State === 'ACTIVE'))
        return undefined;
      return { ...before, State: 'ACTIVE', isFailing: undefined, stream: { ...stream, server, process } };
    };
    return this.rows.change(ID, edit, 'the peer is connected');
  }

  /** For the history, and for the other servers. */
  private async lost(id: string): Promise<void> {
    await sleep(this.ports.clock, LOST_MS);
    // The dialer's next stream is open before the peer has answered.
    if (this.heardMsOf(id) > 0) return;
    await this.markFailing(id, { wasAt: this.isOwn }).catch((error: unknown) =>
      this.ports.logger.warn('what is known of a peer was not stored', { error: messageOf(error) }),
    );
  }

  /** `wasAt`: only if such a server had the stream last. */
  markFailing(
    id: string,
    {
      wasAt = () => true,
      reason = 'the peer does not answer',
    }: { readonly wasAt?: (stream: Peering['stream']) => boolean; readonly reason?: string },
  ): Promise<void> {
    const edit = (before: Peering): Peering | undefined =>
      before.State !== 'ACTIVE' || before.isFailing || !wasAt(before.stream)
        ? undefined
        : { ...before, isFailing: true };
    return this.rows.change(id, edit, reason);
  }

  private followDeletion(id: string, stream: PeerStream): () => void {
    const { view } = this.rows;
    let cancel = (): void => undefined;
    const look = (): void => {
      cancel = view.park([`entries/${PEERING}`, `entries/${DELETED_PEERING}`], look);
      const { State } = peeringWithId(view.tables, id) ?? {};
      if (State === undefined) stream.delete();
    };
    look();
    return () => cancel();
  }
}

/** Returns undefined before the first stream. */
export function peerStatus(
  tables: ReadTables,
  { Name, stream, isFailing = false }: Peering,
  heardMs = 0,
): PeerStatus | undefined {
  if (stream?.server === undefined && !isFailing) return undefined;
  return { isFailing: isFailing && heardMs === 0, imported: importedNames(tables, Name) ?? [], heardMs };
}

/** The time that it takes tells nothing about the secret. '' is none. */
export const isSameSecret = (known: string | undefined, given: string): boolean =>
  Boolean(known) && secretName(known!) === secretName(given);

export const deletedPeering = ({ rows }: PeerStreams, id: string): Peering | undefined => {
  const row = rows.view.tables.entries.get(DELETED_PEERING, unscoped(id));
  return row && peeringOf(row);
};
