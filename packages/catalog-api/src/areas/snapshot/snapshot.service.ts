import { createHash, randomUUID } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import {
  ArchiveError,
  ConsulRows,
  listOfCounts,
  framed,
  isConsulArchive,
  readArchive,
  readConsulArchive,
  writeArchive,
  type ArchiveMeta,
  type ArchiveTrust,
} from '@tribune/consul-data';
import { messageOf, type Clock, type Logger, type MemoryAmount } from '@tribune/platform';
import { badRequest, HttpError, serverError } from '@tribune/platform/http-error';
import { CLUSTER_ID, SAVED_SNAPSHOT } from '@tribune/model';
import type { RaftConfigurationInfo, StateApi } from '@tribune/protocol';
import { Fence, Writes, type Requester } from '@tribune/replica';
import { EncodingError, LeastMemory, viewDeltas, type View } from '@tribune/state-store';
import { noClusterLeader } from '../../http/http-error';
import { CLOCK, LOGGER, OPTIONS, STATE, VIEW } from '../../http/tokens';
import { RestoreSession } from './restore-session';
import { savedClusterId, revisionBeyondAll } from './restored-revision';
import { Spool } from './spool';
import { readState } from './state-snapshot';
import type { CatalogApiOptions } from '../../http/options';

/** A snapshot ready to be sent. */
export interface SavedState {
  readonly index: number;
  /** Complete before the first byte is sent, so that errors still have a status. It is closed when the request ends. */
  readonly file: AsyncIterable<Uint8Array>;
}

/** Reads a snapshot to its end and gives out its rows in chunks. */
type ReadRows = (use: (rows: Uint8Array) => void | Promise<void>, trust?: ArchiveTrust) => Promise<ArchiveMeta>;

interface Validated {
  readonly meta: ArchiveMeta;
  readonly clusterId: string | undefined;
  readonly needs: MemoryAmount;
}

/** Larger uploads get a 413. */
const UPLOAD_BYTES_MAX = 16 * 2 ** 30;

/** Saves the state to a snapshot archive and restores it. */
@Injectable()
export class SnapshotService {
  private restoring = false;
  private readonly logger: Logger;

  constructor(
    @Inject(STATE) private readonly state: StateApi,
    @Inject(VIEW) private readonly view: View,
    private readonly fence: Fence,
    private readonly writes: Writes,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(LOGGER) logger: Logger,
  ) {
    this.logger = logger.child('snapshot');
  }

  /** With `isStale`, the state of any server, even without a leader; otherwise includes every acknowledged write. */
  async save(isStale: boolean, signal: AbortSignal, token: string): Promise<SavedState> {
    const { state, view, fence, clock } = this;
    const feed = { feed: (until: AbortSignal) => state.feed(until, token) };
    if (!isStale) await fence.pass();
    const spool = await Spool.create(this.options.dataDir);
    try {
      let index = 0;
      const chunks = async function* (): AsyncGenerator<Uint8Array> {
        for await (const chunk of readState(feed, isStale ? 0 : view.revision, signal)) {
          index = chunk.revision;
          yield chunk.rows;
        }
      };
      const hash = createHash('sha256');
      for await (const bytes of framed(chunks())) {
        hash.update(bytes);
        await spool.append(bytes);
      }
      await spool.flush();
      const [{ term }, configuration] = await Promise.all([state.status(), state.raftConfiguration()]);
      if (isStale && index === 0) throw noClusterLeader();
      const meta = metaOf({ index, term, size: spool.size, wallMs: clock.wallMs() }, configuration);
      signal.throwIfAborted();
      // A request can end before anybody reads the file, and Node ends the process when it collects an open one.
      signal.addEventListener('abort', () => void spool.close().catch(() => undefined), { once: true });
      const content = { size: spool.size, sha256: hash.digest('hex'), bytes: spool.read() };
      return { index, file: readAndClose(writeArchive(meta, content, Math.floor(clock.wallMs() / 1000)), spool) };
    } catch (error) {
      await spool.close();
      throw error;
    }
  }

  /** The same file. When it was read to its end, the history has it: operators want to know when the last one was saved. */
  async *remembered(file: AsyncIterable<Uint8Array>, by: Requester): AsyncGenerator<Uint8Array> {
    let size = 0;
    for await (const chunk of file) {
      size += chunk.length;
      yield chunk;
    }
    // The snapshot is complete all the same.
    this.remember(size, by).catch((error: unknown) =>
      this.logger.info('a saved snapshot is not in the history', { reason: messageOf(error) }),
    );
  }

  async remember(size: number, by: Requester): Promise<void> {
    const value = JSON.stringify({ Size: size, AtMs: Math.round(this.clock.wallMs()) });
    await this.writes.ask({ type: 'setting', name: SAVED_SNAPSHOT, value }, by);
  }

  /**
   * Replaces the state of the datacenter with that of a snapshot archive. The upload is received and validated completely
   * first. Then its rows are replicated through the Raft log and replace the old state atomically at one revision. An archive
   * of Consul may hold objects that are not supported: with `isPartial` they are left out, otherwise it is refused.
   */
  async restore(upload: AsyncIterable<Uint8Array>, isPartial: boolean, by: Requester): Promise<void> {
    if (this.restoring) throw new HttpError(503, 'another snapshot is being restored', { retryAfterS: 5 });
    this.restoring = true;
    let spool: Spool | undefined;
    try {
      spool = await Spool.create(this.options.dataDir);
      await receive(upload, spool);
      await spool.flush();
      let inferred: readonly string[] = [];
      const check = (rows: ConsulRows): void => {
        if (!isPartial) refuseUnsupported(rows.unsupported);
        inferred = rows.inferred;
      };
      const readRows = (await isConsulArchive(spool.read())) ? consulRows(spool, check) : ownRows(spool);
      // An outdated view would lack rows that the backup can share.
      await this.fence.pass();
      const backup = await validate(readRows, this.view);
      const revisionMin = (await this.isOwn(backup.clusterId)) ? 0 : revisionBeyondAll(this.clock.wallMs());
      await this.replace(readRows, backup, revisionMin, by);
      if (inferred.length > 0)
        this.logger.warn('tenants were inferred from their objects, and have no ACL defaults', { inferred });
    } finally {
      this.restoring = false;
      await spool?.close();
    }
  }

  private async isOwn(clusterId: string | undefined): Promise<boolean> {
    const { kind, name } = CLUSTER_ID;
    const own = await this.fence.read([{ kind: 'entries', of: kind }], false, ({ entries }) => entries.get(kind, name));
    return clusterId !== undefined && clusterId === own.value?.value;
  }

  private async replace(
    readRows: ReadRows,
    { meta, needs }: Validated,
    revisionMin: number,
    by: Requester,
  ): Promise<void> {
    const { state, view, clock, logger } = this;
    const propose = (command: Uint8Array) => state.propose(command, by.token, by.origin);
    const session = new RestoreSession(randomUUID(), propose, view, clock);
    logger.warn('restoring snapshot', { snapshot: meta.ID, index: meta.Index });
    try {
      await session.begin(Math.max(meta.Index, revisionMin), needs);
      await readRows((rows) => session.add(rows), 'verified');
      await session.flush();
    } catch (error) {
      await session.abort();
      throw error;
    }
    const revision = await session.commit();
    logger.warn('snapshot restored', { snapshot: meta.ID, revision });
    await view.atLeast(revision);
  }
}

async function receive(upload: AsyncIterable<Uint8Array>, spool: Spool): Promise<void> {
  try {
    for await (const piece of upload) {
      if (spool.size + piece.length > UPLOAD_BYTES_MAX)
        throw new HttpError(413, `the snapshot is larger than ${UPLOAD_BYTES_MAX} bytes`);
      await spool.append(piece);
    }
  } catch (error) {
    if (error instanceof HttpError) throw error;
    throw new HttpError(400, 'the snapshot upload was interrupted', { cause: error });
  }
}

const ownRows =
  (spool: Spool): ReadRows =>
  (use, trust) =>
    readArchive(spool.read(), use, trust);

const consulRows =
  (spool: Spool, check: (rows: ConsulRows) => void): ReadRows =>
  async (use, trust) => {
    const rows = new ConsulRows(use);
    const meta = await readConsulArchive(spool.read(), (record) => rows.add(record), trust);
    await rows.flush();
    check(rows);
    return meta;
  };

/** Leaving something out must be a decision. */
function refuseUnsupported(counts: ReadonlyMap<string, number>): void {
  if (counts.size === 0) return;
  throw badRequest(
    `the snapshot of Consul holds objects that are not supported yet (${listOfCounts(counts)}). ` +
      'With ?partial everything else is imported',
  );
}

/** Reads the complete archive and decodes every row, without applying anything. */
async function validate(readRows: ReadRows, view: View): Promise<Validated> {
  const needs = new LeastMemory();
  let clusterId: string | undefined;
  try {
    const meta = await readRows(async (rows) => {
      const deltas = viewDeltas(rows);
      needs.add(deltas, view.tables);
      clusterId ??= savedClusterId(deltas);
      // One piece of the file can have a hundred chunks of small rows.
      await new Promise(setImmediate);
    });
    return { meta, clusterId, needs };
  } catch (error) {
    if (error instanceof ArchiveError || error instanceof EncodingError) throw serverError(error.message);
    throw error;
  }
}

function metaOf(
  { index, term, size, wallMs }: { index: number; term: number; size: number; wallMs: number },
  configuration: RaftConfigurationInfo,
): Omit<ArchiveMeta, 'Version'> {
  const servers = configuration.servers.map(({ id, address, voter }) => ({
    Suffrage: voter ? 0 : 1,
    ID: id,
    Address: address,
  }));
  return {
    ID: `${term}-${index}-${wallMs}`,
    Index: index,
    Term: term,
    Peers: '',
    Configuration: { Servers: servers },
    ConfigurationIndex: configuration.index,
    Size: size,
  };
}

async function* readAndClose(file: AsyncIterable<Uint8Array>, spool: Spool): AsyncGenerator<Uint8Array> {
  try {
    yield* file;
  } finally {
    await spool.close();
  }
}
