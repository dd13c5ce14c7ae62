import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Spent } from '@tribune/client-limits';
import { PIECES, planOf, type AgentConfig, type Invocation, type PieceName } from '@tribune/config';
import {
  copyDescriptor,
  inheritedSockets,
  isSocketFor,
  mergedReadings,
  messageOf,
  sharesPort,
  TokenBucket,
  type BoundSocket,
  type MetricReading,
  type SocketName,
} from '@tribune/platform';
import type { AgentTokenName } from '@tribune/protocol';
import { standInRefusals } from '../composition/stand-in';
import { clientSockets } from '../host/client-sockets';
import {
  failOn,
  type Commit,
  type Composition,
  type CompositionInput,
  type PieceProcesses,
} from '../composition/composition';
import { rpcRateOf } from '../options/rpc-rate';
import { makeSocketFolder } from '../host/temporary-folder';
import { connectPieces } from '../pieces/connect-pieces';
import { agentCalls } from './agent-calls';
import { LogFollowers } from './log-followers';
import { PieceProcess } from './piece-process';
import { closeSharedListeners } from './shared-listeners';
import type { ConnectionCounts, ConnectionKind, Neighbours } from '../channel/process-calls';
import { CountedConnections } from '../channel/shared-connections';

/** An agent that runs some of its pieces, or all, in processes of their own. They get their configuration from it. */
export function composeProcesses(input: CompositionInput): Composition {
  const processes = new AgentProcesses(input);
  const composition = connectPieces({ ...input, config: processes.own }, (name) => processes.of(name));
  const { metrics } = input.ports;
  metrics.widen(async (names) => mergedReadings([await metrics.readOwn(names), ...(await processes.readings(names))]));
  input.tokens.follow((name) => processes.setToken(name));
  return {
    ...composition,
    processes,
    isCutOff: () => composition.isCutOff() || processes.isCutOff,
    // A worker reports that it is cut off only if it is outdated.
    isOutdated: () => composition.isOutdated() || processes.isCutOff,
    reloadSteps: [...composition.reloadSteps, (next) => processes.prepareReload(next)],
    close() {
      composition.close();
      processes.close();
    },
  };
}

class AgentProcesses implements PieceProcesses {
  /** The configuration of this process. */
  readonly own: AgentConfig;
  private readonly folder: string;
  private readonly invocation: Invocation;
  private readonly all: PieceProcess[] = [];
  private readonly audit;
  private readonly followers: LogFollowers;
  /** What is in force. A process that is started again begins with it. */
  private current: AgentConfig;
  /** Of all processes together. */
  private serverRequests: TokenBucket | undefined;

  constructor(private readonly input: CompositionInput) {
    const { config, identity } = input;
    this.folder = makeSocketFolder(identity.dataPath);
    this.useRate(config);
    this.audit = config.pieces.here.includes('catalog-api') ? input.node.audit() : undefined;
    this.followers = new LogFollowers(input.ports.logger, (...order) => {
      for (const one of this.all) one.tell('forwardLog', ...order);
    });
    input.security.followIssued((issued) => {
      for (const one of this.all) one.tell('useIssued', issued);
    });
    input.node.follow(() => {
      for (const one of this.all) one.offer('useNeighbours', this.neighbours());
    });
    input.ports.clientLimits?.share((spent) => this.charge(spent));
    const family = { directory: this.folder, token: randomBytes(32).toString('base64url') };
    this.invocation = { processes: config.pieces.processes, family };
    this.own = this.current = { ...config, pieces: planOf(config.keys, this.invocation) };
  }

  get isCutOff(): boolean {
    return this.all.some(({ isCutOff }) => isCutOff);
  }

  /** The processes that run a piece; none if it runs here or elsewhere. */
  of(name: PieceName): readonly PieceProcess[] {
    const count = this.own.pieces.processes[name] ?? 0;
    const counted = new CountedConnections();
    const processes = Array.from({ length: count }, (_, index) => this.processOf(name, { count, index }, counted));
    this.all.push(...processes);
    if (name === 'catalog-api' && count > 1) this.removeLeftSockets();
    return processes;
  }

  async prepareReload(config: AgentConfig): Promise<Commit> {
    const next = { ...config, pieces: this.own.pieces };
    const away = PIECES.filter((name) => this.isAway(name));
    failOn(away.flatMap((name) => standInRefusals(name, { former: this.current, next }, this.input.identity)));
    await this.askAll('checkReload', next);
    return () => {
      this.current = next;
      this.useRate(next);
      return this.askAll('reload', next);
    };
  }

  readonly respond = async (): Promise<void> => {
    await Promise.allSettled(this.all.flatMap(({ calls }) => calls?.respond() ?? []));
  };

  async stopAccepting(): Promise<void> {
    closeSharedListeners();
    await this.respond();
  }

  async copySockets(names: readonly SocketName[], copied: (socket: BoundSocket) => void): Promise<void> {
    const wanted = new Set(names);
    const copyFrom = async ({ pid, calls }: PieceProcess): Promise<void> => {
      for (const socket of (await calls?.sockets()) ?? []) {
        const name = [...wanted].find((one) => isSocketFor(socket, one));
        const fd = name && copyDescriptor(pid!, socket.fd);
        if (fd !== undefined && wanted.delete(name!)) copied({ ...socket, fd });
      }
    };
    await Promise.allSettled(this.all.map(copyFrom));
  }

  setToken(name: AgentTokenName): void {
    const secret = this.input.tokens.secretOf(name);
    for (const one of this.all) one.tell('setToken', name, secret);
  }

  async readings(names?: readonly string[]): Promise<readonly (readonly MetricReading[])[]> {
    const readings = this.all.map((one) => one.calls?.readings(names).catch(() => []));
    return (await Promise.all(readings)).filter((some) => some !== undefined);
  }

  close(): void {
    this.input.ports.metrics.widen(undefined);
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Tells all processes that answer clients what one has accepted. Without `from`, that one is this process. */
  private charge(spent: readonly Spent[], from?: PieceProcess): void {
    if (from) this.input.ports.clientLimits?.charge(spent);
    for (const one of this.all)
      if (one !== from && (one.piece === 'catalog-api' || one.piece === 'dns-gateway')) one.offer('spent', spent);
  }

  /** Whether the piece runs in workers, all of which are being restarted. */
  private isAway(name: PieceName): boolean {
    const workers = this.all.filter(({ piece }) => piece === name);
    return workers.length > 0 && workers.every(({ calls }) => !calls);
  }

  private async askAll(call: 'checkReload' | 'reload', config: AgentConfig): Promise<void> {
    const ask = async (one: PieceProcess): Promise<readonly string[]> =>
      one.calls?.[call](this.configOf(one, config)).catch((error: unknown) => [`${one.name}: ${messageOf(error)}`]) ??
      [];
    failOn((await Promise.all(this.all.map(ask))).flat());
  }

  /** Other servers are listed only while the node's `raft-core` is away. A worker then leaves that one, which may have stalled. */
  private neighbours(): Neighbours {
    const { node, config } = this.input;
    const addresses = Object.fromEntries(config.pieces.all.map((name) => [name, node.addressesOf(name)]));
    const othersIn = (some: readonly string[] = []): string[] => some.filter((one) => node.isOtherServer(one));
    const standIns = othersIn(addresses['raft-core']);
    if (standIns.length > 0) addresses['raft-core'] = standIns;
    return { addresses, otherServers: othersIn(Object.values(addresses).flat()) };
  }

  private useRate(config: AgentConfig): void {
    const rate = rpcRateOf(config);
    this.serverRequests = rate && new TokenBucket(rate, this.input.ports.clock);
  }

  private processOf(name: PieceName, worker: PieceProcess['worker'], counted: CountedConnections): PieceProcess {
    const { identity, ports, security, log } = this.input;
    const { count, index } = worker;
    const others = (): readonly PieceProcess[] => this.all.filter((one) => one !== process && one.piece === name);
    const connections = (kind: ConnectionKind, counts: ConnectionCounts | undefined): void => {
      counted.take(index, kind, counts);
      for (const one of others()) one.tell('connections', index, kind, counts);
    };
    const process: PieceProcess = new PieceProcess(
      {
        ...{ piece: name, worker, log },
        sockets: () => this.inheritedBy(name, worker),
        // Left by an earlier process; gRPC cannot bind to an existing socket file. Those of several processes belong to this one.
        starting: () => count === 1 && rmSync(join(this.folder, `${name}.sock`), { force: true }),
        calls: agentCalls(this.input, this.audit, {
          order: () => {
            for (const report of counted.reports()) process.tell('connections', ...report);
            const [config, neighbours] = [this.configOf(process), this.neighbours()];
            return { config, identity, neighbours, issued: security.issued, sockets: process.sockets };
          },
          cutOff: (isCutOff) => void (process.isCutOff = isCutOff),
          connections,
          spent: (spent) => this.charge(spent, process),
          takeServerRequest: () => this.serverRequests?.take() ?? true,
          followLog: (follower, level) => this.followers.follow(process, follower, level),
          unfollowLog: (follower) => this.followers.unfollow(process, follower),
          logged: (key, record) => this.followers.take(key, record),
        }),
        ended: () => {
          this.followers.ended(process);
          process.isCutOff = false;
          for (const kind of ['http', 'grpc'] as const) connections(kind, undefined);
        },
      },
      ports.clock,
    );
    return process;
  }

  /**
   * Returns the descriptors of the sockets from systemd that a process gets. Several processes get their connections from this one.
   * Only the first of them gets a UDP socket if the others can bind their own, since a packet wakes all that read its socket.
   */
  private inheritedBy(piece: PieceName, { count, index }: PieceProcess['worker']): readonly number[] {
    const names = clientSockets(this.own, [piece]).filter(({ protocol }) => count === 1 || protocol === 'udp');
    const fds = names.flatMap((name) => inheritedSockets.claim(name)?.fd ?? []);
    return fds.filter((fd) => index === 0 || !sharesPort(fd));
  }

  /** Of an agent that was killed. Several processes cannot tell them from their own. */
  private removeLeftSockets(): void {
    for (const name of clientSockets(this.own, ['catalog-api']))
      if (name.protocol === 'unix' && !inheritedSockets.find(name)) rmSync(name.host, { force: true });
  }

  /** The same for all, except for what belongs to the process. Tokens that were set by the API count, too. */
  private configOf({ piece, worker }: PieceProcess, agents = this.current): AgentConfig {
    const { accessControl, log, ...config } = agents;
    return {
      ...config,
      // This process writes the files.
      log: { ...log, file: '', syslogFacility: undefined },
      accessControl: { ...accessControl, persistTokens: false, tokens: this.input.tokens.secrets() },
      pieces: planOf(config.keys, { ...this.invocation, worker: { piece, ...worker } }),
    };
  }
}
