import { readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { exactText } from '@tribune/formats/file-text';
import { CodedError, messageOf } from '@tribune/platform';
import { syncDirectory } from '@tribune/platform/system';
import type { Configuration, LogIndex, Server } from '../core/message';
import { replaceFile } from '../storage/durable-file';

export class RecoveryError extends CodedError<{ readonly code: 'RAFT_RECOVERY_REFUSED' }> {
  constructor(message: string, cause?: unknown) {
    super({ code: 'RAFT_RECOVERY_REFUSED' }, message, { cause });
  }
}

const PEERS_FILE = 'peers.json';

/**
 * The configuration for the recovery of a lost quorum, `[{"id": "…", "address": "10.0.0.1:8300", "non_voter": false}]`
 * as in Consul. When the recovery has begun, the file also contains its last index. So a crash does not start it a
 * second time, and a file that reappears after a power failure does not undo later writes.
 */
export class PeersFile {
  private constructor(
    private readonly path: string,
    private readonly peers: unknown,
    readonly configuration: Configuration,
    /** The last index of a recovery that has begun. */
    readonly endsAt: LogIndex | undefined,
  ) {}

  /** Undefined when there is no file. Throws when it is invalid. */
  static async read(directory: string): Promise<PeersFile | undefined> {
    const path = join(directory, PEERS_FILE);
    const bytes = await readFile(path).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return undefined;
      throw error;
    });
    if (bytes === undefined) return undefined;
    const given = jsonOf(bytes);
    const { peers, endsAt } = isBegun(given) ? given : { peers: given, endsAt: undefined };
    return new PeersFile(path, peers, configurationOf(peers), endsAt);
  }

  /** Durable when it resolves. */
  begin(endsAt: LogIndex): Promise<void> {
    return replaceFile(this.path, JSON.stringify({ peers: this.peers, endsAt }));
  }

  async remove(): Promise<void> {
    await rm(this.path);
    await syncDirectory(dirname(this.path));
  }
}

const problem = (what: string, cause?: unknown): RecoveryError => new RecoveryError(`${PEERS_FILE}: ${what}`, cause);

function jsonOf(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(exactText(bytes));
  } catch (error) {
    throw problem(`is not JSON: ${messageOf(error)}`, error);
  }
}

function isBegun(given: unknown): given is { readonly peers: unknown; readonly endsAt: LogIndex } {
  const { peers, endsAt } = (given ?? {}) as { readonly peers?: unknown; readonly endsAt?: unknown };
  return Array.isArray(peers) && Number.isSafeInteger(endsAt);
}

/** Of a list like that in the file. */
export function configurationOf(given: unknown): Configuration {
  if (!Array.isArray(given)) throw problem('must be a list of {"id", "address", "non_voter"}');
  const voters: Server[] = [];
  const learners: Server[] = [];
  for (const [at, peer] of (given as Readonly<Record<string, unknown>>[]).entries()) {
    const { id, address, non_voter: isLearner = false } = peer ?? {};
    if (typeof id !== 'string' || id === '') throw problem(`[${at}].id must be the id of a server`);
    if (typeof address !== 'string' || !/:\d+$/.test(address)) throw problem(`[${at}].address must be host:port`);
    if (typeof isLearner !== 'boolean') throw problem(`[${at}].non_voter must be true or false`);
    (isLearner ? learners : voters).push({ id, address });
  }
  const all = [...voters, ...learners];
  if (voters.length === 0) throw problem('contains no voter');
  for (const field of ['id', 'address'] as const)
    if (new Set(all.map((server) => server[field])).size < all.length) throw problem(`gives an ${field} twice`);
  voters.sort((a, b) => (a.id < b.id ? -1 : 1));
  // A majority of one or two is all of them.
  return { voters, outgoing: [], learners, ...(voters.length > 2 && { needsAllVotes: true }) };
}
