import { rmSync, writeFileSync } from 'node:fs';
import { loadConfig, takenOver, type AgentConfig, type Flags } from '@tribune/config';
import type { ReceivedConfig } from '@tribune/enrolment/agent';
import { StrongerAclMode, type AclMode } from '@tribune/model';
import {
  AdminServer,
  eventLoopLag,
  every,
  foregroundClock,
  inSequence,
  messageOf,
  Metrics,
  sleep,
  splitHostPort,
  systemClock,
  systemRandom,
  type LogSource,
  type Readiness,
  type Startable,
  type Timer,
} from '@tribune/platform';
import { SYSTEM } from '@tribune/platform/system';
import type { RunningAgent } from './agent';
import { agentOf } from './agent-of';
import { watchedFiles } from './auto-reload';
import { banner } from './banner';
import { reportFailedStart } from './failed-start';
import { TenancyOffError } from '../composition/tenancy-off';
import { clientSockets } from '../host/client-sockets';
import { ConfigWatcher } from '../host/config-watcher';
import { openDataFolder } from '../host/data-folder';
import { hostWarnings, ownerWarnings } from '../host/host-warnings';
import type { HeapOptions } from '../host/heap-size';
import { LastSeen } from '../host/last-seen';
import { logDestination, logTo } from '../host/log-output';
import { protectDataFolder } from '../host/private-paths';
import { markRestart, takeRestartMark } from '../host/restart-mark';
import { awaitServers, notifyStarted, notifySystemd, SystemdSockets, systemdWatchdog } from '../host/systemd';
import type * as AttachmentModule from '../node/component/attachment';
import { followSignals } from './signals';

export type StartedUp = (options: HeapOptions) => void;

/** What was in force when a program had to start again, and the last reload of its node that this includes. */
export interface FormerRun {
  readonly config: AgentConfig;
  readonly reloadId: string | undefined;
}

/** A program that must read its files, and finds a mistake, tries again after this time. */
const REREAD_MS = 3_000;
/** Limit for a graceful leave, as in Consul. */
const LEAVE_TIMEOUT_MS = 15_000;
/** Limit for announcing a restart. */
const ANNOUNCE_TIMEOUT_MS = 5_000;
/** Limit for a response of the agent's processes before a restart. */
const PROCESSES_TIMEOUT_MS = 2_000;
/** Without a leader, the grace periods of a server's components add up to almost six seconds. Docker kills after ten. */
const STOP_TIMEOUT_MS = 8_000;
/** Time for the answer to `PUT /v1/agent/leave` to reach its client. */
const ANSWER_GRACE_MS = 50;

/** Runs an agent until it stops. */
export class Run {
  hasStarted = false;
  /** Whether the run has ended because the agent did not start in time. */
  hasTimedOut = false;
  /** Defined if the run has ended because this server knows no partitions. */
  serverWithoutTenancy: string | undefined;
  /** Defined if the run has ended because the cluster has this stronger ACL mode. */
  aclMode: AclMode | undefined;
  private readonly log: NodeJS.WritableStream;
  private readonly logger: LogSource;
  private readonly ended: Promise<number>;
  private watcher: ConfigWatcher | undefined;
  private isSignalled = false;
  private attachment: AttachmentModule.Attachment | undefined;
  private mustRestart = false;
  private latest: AgentConfig | undefined;
  private starting: Promise<unknown> = Promise.resolve();
  private end!: (code: number) => void;

  constructor(
    private readonly flags: Flags,
    private config: AgentConfig,
    private received?: ReceivedConfig,
    private readonly former?: FormerRun,
  ) {
    if (former) this.config = takenOver(config, former.config);
    this.log = logDestination(config.log, process.stdout);
    this.logger = logTo(config.log, this.log);
    this.ended = new Promise((resolve) => (this.end = resolve));
  }

  /** Whether the run has ended because the node's state has changed under it, so that another run must follow. */
  get isOutdated(): boolean {
    return this.mustRestart && !this.isSignalled;
  }

  get asFormer(): FormerRun {
    return { config: this.config, reloadId: this.attachment?.reloadId };
  }

  async untilStopped(sockets: SystemdSockets, startedUp: StartedUp, startTimeoutMs?: number): Promise<number> {
    try {
      const mayStart = !this.config.pieces.node.attaches || (await this.attach());
      return await (mayStart ? this.runComponents(sockets, startedUp, startTimeoutMs) : this.ended);
    } finally {
      await this.attachment?.stop();
    }
  }

  /** Waits for the node's state, and answers probes and signals meanwhile. Returns false if the run has ended first. */
  private async attach(): Promise<boolean> {
    const { logger } = this;
    const { Attachment } = require('../node/component/attachment') as typeof AttachmentModule;
    const attachment = (this.attachment = new Attachment(
      this.config,
      { clock: systemClock, random: systemRandom, logger },
      {
        onOutdated: (reason) => this.startAgain(reason),
        onLeft: () => this.endSoon(),
        onFatal: (reason) => this.fail(reason),
      },
    ));
    const stop = (): void => this.end(0);
    const signals = followSignals({ stop, restart: stop, reload: () => undefined, metrics: () => undefined });
    const alive = every(foregroundClock, 60_000, () => undefined);
    const probes = inSequence([
      systemdWatchdog(process.env, systemClock, logger),
      this.adminServers(attachment, new Metrics()),
    ]);
    try {
      await probes.start();
      const attached = awaitServers(attachment.start(), process.env, systemClock, logger, 'the owner of this node');
      const beforeEnd = (work: Promise<void>): Promise<boolean> =>
        Promise.race([this.ended.then(() => false), work.then(() => true)]);
      if (!(await beforeEnd(attached))) return false;
      while (!this.catchUp(attachment)) if (!(await beforeEnd(sleep(systemClock, REREAD_MS)))) return false;
      return true;
    } finally {
      await probes.stop();
      signals.stop();
      alive.cancel();
    }
  }

  /** Takes the configuration that is in force. A standby has missed the node's reloads, and reads its files again. */
  private catchUp(attachment: AttachmentModule.Attachment): boolean {
    const { former, config } = this;
    const { reloadId = '' } = attachment.state.node.last ?? {};
    const isKnown = reloadId === '' || reloadId === former?.reloadId;
    try {
      if (!isKnown) attachment.security.reload((this.config = takenOver(config, this.readConfig())));
    } catch (error) {
      this.logger.error('this component cannot start until its configuration is valid', { reason: messageOf(error) });
      return false;
    }
    this.logger.setLevel(this.config.log.level);
    attachment.reloadId = reloadId;
    return true;
  }

  private async runComponents(sockets: SystemdSockets, startedUp: StartedUp, startTimeoutMs?: number): Promise<number> {
    const { logger, attachment } = this;
    const config = attachment?.completed(this.config) ?? this.config;
    const folder = openDataFolder(config, systemRandom);
    const markPath = config.pieces.here.includes('health-runner') ? folder.path : '';
    const restartMs = takeRestartMark(markPath, systemClock.wallMs()) ?? attachment?.replacementMs;
    const identity = { nodeId: folder.nodeId, dataPath: folder.path, restartMs };
    const lastSeen = new LastSeen(folder.path, { clock: systemClock, logger });
    const isLasting = config.pieces.here.includes('raft-core') && !config.isDev;
    if (isLasting) lastSeen.check(config.rejoinAgeMaxMs);
    const metrics = new Metrics();
    const lag = eventLoopLag(metrics, 'agent');
    const hooks = {
      attachment,
      received: this.received,
      onReceived: (received: ReceivedConfig) => void (this.received = received),
      readConfig: () => this.readConfig(),
      onJoined: () => notifySystemd(process.env.NOTIFY_SOCKET, logger),
      onFatal: (reason: Error) => this.fail(reason),
      onLeft: () => this.endSoon(),
      ...(this.log !== process.stdout && { log: this.log }),
    };
    if (config.keys.pid_file !== '') writeFileSync(config.keys.pid_file, `${process.pid}`);
    if (!config.log.json) process.stdout.write(banner(config, folder.nodeId));
    const ofFolder = [...ownerWarnings(folder.path), ...protectDataFolder(folder.path)];
    for (const warning of [...config.warnings, ...hostWarnings(), ...ofFolder]) logger.warn(warning);
    if (isLasting && SYSTEM.storageWarning) logger.warn(SYSTEM.storageWarning);
    // Other agents should turn to another server at once, not wait for this one.
    sockets.keep(clientSockets(config, config.pieces.here));
    const agent = agentOf(config, identity, { clock: systemClock, random: systemRandom, logger, metrics }, hooks);
    const admin = this.adminServers(agent, metrics);
    if (config.keys.auto_reload_config) this.watcher = this.configWatcher(agent);
    const watchdog = systemdWatchdog(process.env, systemClock, logger, agent.processes?.respond);
    const signals = followSignals({
      stop: (signal) => this.onSignal(signal, agent),
      restart: () => void this.restart(agent, sockets, markPath),
      reload: () => void agent.reload(),
      // Where Consul writes them.
      metrics: () => void agent.metricsText().then((text) => process.stderr.write(text)),
    });
    // Nothing listens before the agent has a certificate, and its own timers do not keep the process alive.
    const alive = every(foregroundClock, 60_000, () => undefined);
    const timeout =
      startTimeoutMs === undefined ? undefined : systemClock.setTimer(startTimeoutMs, () => this.timeOut());
    try {
      await lag.start();
      await watchdog.start();
      await admin.start();
      await this.watcher?.start();
      if (isLasting) await lastSeen.start();
      const start = config.autoEncrypt.tls
        ? awaitServers(agent.start(), process.env, systemClock, logger)
        : agent.start();
      this.starting = start.catch(() => undefined);
      // A signal ends the start, too.
      if (await Promise.race([start.then(() => true), this.ended.then(() => false)])) {
        this.hasStarted = true;
        sockets.closeUnused(logger);
        startedUp({ mayPause: !config.pieces.here.includes('raft-core') });
        notifyStarted(process.env, logger);
        logger.info('Consul agent running!');
      }
      return await this.ended;
    } catch (error) {
      if (this.aclMode) return await this.ended;
      // The reason is reported first, because a stop that hangs ends the process.
      reportFailedStart(this.flags, error);
      this.serverWithoutTenancy = undefined;
      return 1;
    } finally {
      const hasStopped = await within(STOP_TIMEOUT_MS, agent.stop());
      if (!hasStopped) logger.error('the agent has not stopped in time, and exits', { afterMs: STOP_TIMEOUT_MS });
      if (attachment) this.config = takenOver(this.config, agent.inForce);
      await admin.stop();
      await this.watcher?.stop();
      await lastSeen.stop();
      await lag.stop();
      await watchdog.stop();
      signals.stop();
      if (config.keys.pid_file !== '') rmSync(config.keys.pid_file, { force: true });
      folder.release();
      // What is still open would keep the process alive.
      if (!hasStopped) process.exit(1);
      alive.cancel();
      timeout?.cancel();
    }
  }

  private readConfig(): AgentConfig {
    this.latest = loadConfig(this.flags, undefined, this.received?.settings);
    this.watcher?.reloaded();
    return this.attachment?.completed(this.latest) ?? this.latest;
  }

  private configWatcher(agent: RunningAgent): ConfigWatcher {
    return new ConfigWatcher(
      { ...watchedFiles(this.flags, () => this.latest ?? agent.inForce), changed: () => void agent.reload() },
      { clock: systemClock, logger: this.logger },
    );
  }

  /** For the HEALTHCHECK of a container, and for the metrics of pieces: the HTTP API can listen anywhere, or not at all. */
  private adminServers(agent: { readiness(): Readiness }, metrics: Metrics): Startable {
    const { TRIBUNE_ADMIN_SOCKET: path, TRIBUNE_ADMIN_ADDRESS: address = '' } = process.env;
    const places = [path ? { path } : undefined, splitHostPort(address)].filter((place) => place !== undefined);
    return inSequence(places.map((place) => new AdminServer(place, { metrics, readiness: () => agent.readiness() })));
  }

  /** As Consul: a client leaves, a server only stops; `leave_on_terminate` and `skip_leave_on_interrupt` change that. */
  private onSignal(signal: 'SIGINT' | 'SIGTERM', agent: RunningAgent): void {
    const { pieces, skipLeaveOnInterrupt, leaveOnTerminate } = this.config;
    const leaves = pieces.node.leaves && (signal === 'SIGINT' ? !skipLeaveOnInterrupt : leaveOnTerminate);
    this.logger.info('caught signal', { signal, leaves });
    this.isSignalled = true;
    this.serverWithoutTenancy = undefined;
    this.hasTimedOut = false;
    if (!leaves) return this.end(0);
    within(LEAVE_TIMEOUT_MS, agent.leave()).then(
      (left) => this.end(left ? 0 : 1),
      (error: unknown) => {
        this.logger.error('leave failed', { reason: messageOf(error) });
        this.end(1);
      },
    );
  }

  /** Stops without leaving. Whoever has sent the signal starts the next agent. */
  private async restart(agent: RunningAgent, sockets: SystemdSockets, dataPath: string): Promise<void> {
    this.logger.info('caught signal, stopping for a restart', { signal: 'SIGQUIT' });
    this.isSignalled = true;
    this.serverWithoutTenancy = undefined;
    this.hasTimedOut = false;
    markRestart(dataPath, systemClock.wallMs(), this.logger);
    await within(ANNOUNCE_TIMEOUT_MS, agent.announceRestart());
    const { processes } = agent;
    await sockets.store(
      async (...copy) => processes && within(PROCESSES_TIMEOUT_MS, processes.copySockets(...copy)),
      this.logger,
    );
    if (processes) await within(PROCESSES_TIMEOUT_MS, processes.stopAccepting());
    this.end(0);
  }

  private fail(reason: Error): void {
    if (reason instanceof StrongerAclMode) {
      this.aclMode = reason.mode;
      // A component that is stopped while it starts can keep its files and ports.
      return void this.starting.then(() => this.startAgain(reason.message));
    }
    if (reason instanceof TenancyOffError && !this.isSignalled) this.serverWithoutTenancy = reason.detail.server;
    else this.logger.error('the agent cannot continue', { reason: messageOf(reason) });
    this.end(1);
  }

  private startAgain(reason: string): void {
    if (!this.mustRestart) this.logger.warn('this component starts again', { reason });
    this.mustRestart = true;
    this.end(0);
  }

  private timeOut(): void {
    if (this.hasStarted || this.isSignalled) return;
    this.logger.warn('the agent cannot start in the partition "default", and tries its own partition again');
    this.hasTimedOut = true;
    this.end(1);
  }

  private endSoon(): void {
    foregroundClock.setTimer(ANSWER_GRACE_MS, () => this.end(0));
  }
}

/** Whether `work` was done in time; it goes on in any case. */
async function within(limitMs: number, work: Promise<void>): Promise<boolean> {
  let timer: Timer | undefined;
  const late = new Promise<false>((resolve) => (timer = foregroundClock.setTimer(limitMs, () => resolve(false))));
  return Promise.race([work.then(() => true), late]).finally(() => timer?.cancel());
}
