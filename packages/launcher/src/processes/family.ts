import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { ClientLimits, Spent } from '@tribune/client-limits';
import { planOf, type AgentConfig, type Invocation, type PieceName } from '@tribune/config';
import { StrongerAclMode } from '@tribune/model';
import {
  copyDescriptor,
  inheritedSockets,
  isSocketFor,
  mergedReadings,
  sharesPort,
  TokenBucket,
  type BoundSocket,
  type MetricReading,
  type SocketName,
} from '@tribune/platform';
import type { Telemetry } from '@tribune/telemetry';
import type { ConnectionCounts, ConnectionKind, PieceCalls } from '../channel/process-calls';
import type { Remote } from '../channel/process-channel';
import { CountedConnections } from '../channel/shared-connections';
import type { AgentHooks, AgentPorts, PieceProcesses } from '../composition/composition';
import { clientSockets } from '../host/client-sockets';
import { makeSocketFolder } from '../host/temporary-folder';
import type { AgentIdentity } from '../options/identity';
import { rpcRateOf } from '../options/rpc-rate';
import { LogFollowers } from './log-followers';
import { PieceProcess, type PieceProcessOptions } from './piece-process';
import { closeSharedListeners } from './shared-listeners';

/**
 * The programs that an agent starts for some of its pieces, or for all. They attach to the node's owner as separate programs do,
 * and share the ports, limits, metrics and log of one agent through their pipes to it.
 */
export class Family implements PieceProcesses {
  /** The configuration of this process. */
  readonly own: AgentConfig;
  /** A program that is started again begins with this. */
  inForce: AgentConfig;
  private lastRead: AgentConfig;
  private received: AgentHooks['received'];
  private readonly folder: string;
  private readonly invocation: Invocation;
  private readonly all: PieceProcess[] = [];
  private readonly followers: LogFollowers;
  private telemetry: Telemetry | undefined;
  private limits: ClientLimits | undefined;
  /** Of all processes together. */
  private serverRequests: TokenBucket | undefined;

  constructor(
    config: AgentConfig,
    private readonly identity: AgentIdentity,
    private readonly ports: AgentPorts,
    private readonly hooks: AgentHooks,
    /** The owner, which is one of the programs, has committed a reload. */
    private readonly reloaded?: (config: AgentConfig) => void,
  ) {
    const { logger, metrics } = ports;
    this.folder = makeSocketFolder(identity.dataPath);
    const family = { directory: this.folder, token: randomBytes(32).toString('base64url') };
    this.invocation = { processes: config.pieces.processes, family };
    this.own = this.inForce = this.lastRead = { ...config, pieces: planOf(config.keys, this.invocation) };
    this.received = hooks.received;
    this.use(this.own);
    this.followers = new LogFollowers(logger, (...order) => {
      for (const one of this.all) one.tell('forwardLog', ...order);
    });
    metrics.widen(async (names) => mergedReadings([await metrics.readOwn(names), ...(await this.readings(names))]));
  }

  /** Reads the files for the owner. The other programs then prepare what it has read. */
  readonly readConfig = async (): Promise<AgentConfig> => (this.lastRead = await this.hooks.readConfig());

  use(config: AgentConfig): void {
    const rate = rpcRateOf((this.inForce = config));
    this.serverRequests = rate && new TokenBucket(rate, this.ports.clock);
  }

  shareTelemetry(telemetry: Telemetry): void {
    this.telemetry = telemetry;
  }

  shareLimits(limits: ClientLimits): void {
    this.limits = limits;
    limits.share((spent) => this.charge(spent));
  }

  of(name: PieceName): readonly PieceProcess[] {
    const count = this.own.pieces.processes[name] ?? 0;
    const counted = new CountedConnections();
    const processes = Array.from({ length: count }, (_, index) => this.processOf(name, { count, index }, counted));
    this.all.push(...processes);
    if (name === 'catalog-api' && count > 1) this.removeLeftSockets();
    return processes;
  }

  /** Throws while the piece is being restarted. */
  callsOf(name: PieceName): Remote<PieceCalls> {
    const calls = this.all.find(({ piece }) => piece === name)?.calls;
    if (!calls) throw new Error(`${name} is not running`);
    return calls;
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

  close(): void {
    this.ports.metrics.widen(undefined);
    rmSync(this.folder, { recursive: true, force: true });
  }

  private async readings(names?: readonly string[]): Promise<readonly (readonly MetricReading[])[]> {
    const readings = this.all.map(async (one) => one.calls?.readings(names).catch(() => []));
    return (await Promise.all(readings)).filter((some) => some !== undefined);
  }

  /** Tells all processes that answer clients what one has accepted. Without `from`, that one is this process. */
  private charge(spent: readonly Spent[], from?: PieceProcess): void {
    if (from) this.limits?.charge(spent);
    for (const one of this.all)
      if (one !== from && (one.piece === 'catalog-api' || one.piece === 'dns-gateway')) one.offer('spent', spent);
  }

  private processOf(piece: PieceName, worker: PieceProcess['worker'], counted: CountedConnections): PieceProcess {
    const { identity, ports, hooks } = this;
    const { count, index } = worker;
    const others = (): readonly PieceProcess[] => this.all.filter((one) => one !== process && one.piece === piece);
    const connections = (kind: ConnectionKind, counts: ConnectionCounts | undefined): void => {
      counted.take(index, kind, counts);
      for (const one of others()) one.tell('connections', index, kind, counts);
    };
    const calls: PieceProcessOptions['calls'] = {
      ...this.commonCalls(),
      order: () => {
        for (const report of counted.reports()) process.tell('connections', ...report);
        return { config: this.configOf(process), identity, received: this.received, sockets: process.sockets };
      },
      readConfig: () => (piece === this.own.pieces.node.ownerPiece ? this.readConfig() : this.lastRead),
      connections,
      spent: (spent) => this.charge(spent, process),
      followLog: (follower, level) => this.followers.follow(process, follower, level),
      unfollowLog: (follower) => this.followers.unfollow(process, follower),
    };
    const process: PieceProcess = new PieceProcess(
      {
        piece,
        worker,
        calls,
        log: hooks.log,
        sockets: () => this.inheritedBy(piece, worker),
        // Left by an earlier process; gRPC cannot bind to an existing socket file. Those of several processes belong to this one.
        starting: () => count === 1 && rmSync(join(this.folder, `${piece}.sock`), { force: true }),
        ended: () => {
          this.followers.ended(process);
          for (const kind of ['http', 'grpc'] as const) connections(kind, undefined);
        },
      },
      ports.clock,
    );
    return process;
  }

  private commonCalls(): Omit<PieceProcessOptions['calls'], OfProcess> {
    const { hooks, ports } = this;
    return {
      reloaded: (config) => this.reloaded?.(config),
      received: (received) => hooks.onReceived?.((this.received = received)),
      joined: hooks.onJoined,
      left: hooks.onLeft,
      gaveUp: (reason) => hooks.onFatal(new Error(reason)),
      enforce: (mode) => hooks.onFatal(new StrongerAclMode(mode)),
      readings: (names) => ports.metrics.read(names),
      interval: () => this.telemetry!.interval(),
      telemetry: () => this.telemetry!.expose(),
      takeServerRequest: () => this.serverRequests?.take() ?? true,
      logged: (key, record) => this.followers.take(key, record),
    };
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

  private configOf({ piece, worker }: PieceProcess): AgentConfig {
    const { accessControl, log, ...config } = this.inForce;
    const pieces = planOf(config.keys, { ...this.invocation, worker: { piece, ...worker } });
    return {
      ...config,
      pieces,
      nodeId: this.identity.nodeId,
      // This process writes the log's files, and only the owner writes those of the tokens.
      log: { ...log, file: '', syslogFacility: undefined },
      accessControl: { ...accessControl, persistTokens: accessControl.persistTokens && pieces.node.isOwner },
    };
  }
}

type OfProcess = 'order' | 'readConfig' | 'connections' | 'spent' | 'followLog' | 'unfollowLog';
