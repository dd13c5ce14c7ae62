import { createHash } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { framed, writeArchive, type ArchiveMeta } from '@tribune/consul-data';
import { messageOf, type Clock, type Logger } from '@tribune/platform';
import { SAVED_SNAPSHOT } from '@tribune/model';
import type { RaftConfigurationInfo, StateApi } from '@tribune/protocol';
import { Fence, Writes, type Requester } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import { noClusterLeader } from '../../../core/calls/refusals';
import { CLOCK, LOGGER, OPTIONS, STATE, VIEW } from '../../../wiring/tokens';
import { Spool } from './spool';
import { readState } from './state-snapshot';
import type { CatalogApiOptions } from '../../../wiring/options';

/** A snapshot ready to be sent. */
export interface SavedState {
  readonly index: number;
  /** Complete before the first byte is sent, so that errors still have a status. It is closed when the request ends. */
  readonly file: AsyncIterable<Uint8Array>;
}

/** Saves the state to a snapshot archive. */
@Injectable()
export class SnapshotService {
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
      return { index, file: writeArchive(meta, content, Math.floor(clock.wallMs() / 1000)) };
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
