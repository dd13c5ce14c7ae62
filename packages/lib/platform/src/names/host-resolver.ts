import type { Clock } from '../clock/clock';
import { withoutRoot, type NameSource, type ResolverFiles } from './resolver-files';

export interface NameServers {
  resolve4(name: string): Promise<string[]>;
  resolve6(name: string): Promise<string[]>;
}

export interface ResolverSources {
  readonly clock: Pick<Clock, 'monotonicMs'>;
  readFiles(): ResolverFiles;
  nameServers(files: ResolverFiles): NameServers;
  /** Asks the C library, which blocks a thread of Node's pool. */
  askSystem(name: string): Promise<readonly string[]>;
}

/** The files are read again after this time, as in Go. */
const FILES_MS = 5_000;
const PENDING_MAX = 4_096;
/** These codes of a name server say that the name has no such address. */
const ABSENT = new Set(['ENOTFOUND', 'ENODATA', 'EBADNAME']);

/** `silent`: a name server did not answer in time. `failed`: it refused, or could not be reached. */
type Outcome = readonly string[] | 'failed' | 'silent';

/**
 * Resolves host names as Go does, on the event loop. Node's own lookup runs in two threads that all names share, so that one
 * silent name server delays every other name. Concurrent lookups of one name share their queries.
 */
export class HostResolver {
  private readonly pending = new Map<string, Promise<readonly string[]>>();
  private current:
    | { readonly files: ResolverFiles; readonly servers: NameServers; readonly untilMs: number }
    | undefined;
  private systemQueue: Promise<unknown> = Promise.resolve();

  constructor(private readonly sources: ResolverSources) {}

  /** Returns at least one address, or rejects with the code `ENOTFOUND` or `EAI_AGAIN`. */
  resolve(name: string): Promise<readonly string[]> {
    let resolving = this.pending.get(name);
    if (resolving) return resolving;
    resolving = this.find(name).finally(() => this.pending.delete(name));
    this.pending.set(name, resolving);
    return resolving;
  }

  private async find(name: string): Promise<readonly string[]> {
    const failures = new Set<Outcome>();
    for (const source of this.read().files.sources) {
      // The C library would wait for the same server.
      if (source === 'system' && failures.has('silent')) continue;
      const outcome = await this.ask(source, name);
      if (typeof outcome === 'string') failures.add(outcome);
      else if (outcome.length > 0) return outcome;
    }
    throw lookupError(failures.size > 0 ? 'EAI_AGAIN' : 'ENOTFOUND', name);
  }

  private ask(source: NameSource, name: string): Outcome | Promise<Outcome> {
    if (source === 'files') return this.read().files.hosts.get(withoutRoot(name).toLowerCase()) ?? [];
    if (this.pending.size >= PENDING_MAX) return 'failed';
    return source === 'dns' ? this.search(name) : this.askSystem(name);
  }

  private async search(name: string): Promise<Outcome> {
    const { files, servers } = this.read();
    let outcome: Outcome = [];
    for (const candidate of candidatesOf(name, files)) {
      const answers = await Promise.all([servers.resolve4(candidate), servers.resolve6(candidate)].map(outcomeOf));
      const addresses = answers.flatMap((answer) => (typeof answer === 'string' ? [] : answer));
      if (addresses.length > 0) return addresses;
      if (answers.includes('silent')) outcome = 'silent';
      else if (answers.includes('failed') && outcome !== 'silent') outcome = 'failed';
    }
    return outcome;
  }

  /** These lookups run one at a time, so that they leave the other threads to files and LevelDB. */
  private askSystem(name: string): Promise<Outcome> {
    const asked = this.systemQueue.then(() => outcomeOf(this.sources.askSystem(name)));
    this.systemQueue = asked;
    return asked;
  }

  private read(): NonNullable<HostResolver['current']> {
    const nowMs = this.sources.clock.monotonicMs();
    if (this.current && nowMs < this.current.untilMs) return this.current;
    try {
      const files = this.sources.readFiles();
      this.current = { files, servers: this.sources.nameServers(files), untilMs: nowMs + FILES_MS };
    } catch (error) {
      // While there are no file descriptors, the previous content still holds.
      if (!this.current) throw error;
    }
    return this.current;
  }
}

/** The names to ask for, in the order of resolv.conf(5). */
function candidatesOf(name: string, { search, ndots }: ResolverFiles): readonly string[] {
  if (name.endsWith('.')) return [name];
  const completed = search.map((domain) => `${name}.${domain}.`);
  return name.split('.').length > ndots ? [`${name}.`, ...completed] : [...completed, `${name}.`];
}

const outcomeOf = (asked: Promise<readonly string[]>): Promise<Outcome> =>
  asked.catch(({ code = '' }: NodeJS.ErrnoException) =>
    ABSENT.has(code) ? [] : code === 'ETIMEOUT' ? 'silent' : 'failed',
  );

/** The error has the form of Node's own, which callers and libraries read. */
export const lookupError = (code: 'ENOTFOUND' | 'EAI_AGAIN', hostname: string): Error =>
  Object.assign(new Error(`getaddrinfo ${code} ${hostname}`), { code, syscall: 'getaddrinfo', hostname });
