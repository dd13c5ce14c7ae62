import { isDeepStrictEqual } from 'node:util';
import { StrongerAclMode, WeakerServer } from '@tribune/model';
import {
  boundSockets,
  createLogger,
  endProcess,
  every,
  inheritedSockets,
  messageOf,
  Metrics,
  systemClock,
  systemRandom,
  useHostResolver,
  type LogLevel,
  type LogRecord,
  type LogSource,
  type Readiness,
} from '@tribune/platform';
import { Agent } from './agent';
import { composeAgent } from './compose-agent';
import { keepHeapSmall } from '../host/heap-size';
import { FamilyHead } from '../channel/family-head';
import type { Assignment, HeadCalls, PieceCalls } from '../channel/process-calls';
import { ProcessChannel } from '../channel/process-channel';
import { CountedConnections } from '../channel/shared-connections';
import { Attachment } from '../node/component/attachment';

/** Shorter than the time after which the agent ends this process. */
const STOP_TIMEOUT_MS = 2_500;
const READINESS_MS = 250;

/** Runs one piece of the agent that has started this program, until that one stops it or ends. */
export async function runPiece(): Promise<void> {
  useHostResolver();
  const startedUp = keepHeapSmall();
  const run = new PieceRun();
  // In a terminal, Ctrl-C reaches this process, too. The agent decides, also about reloads.
  for (const signal of ['SIGINT', 'SIGHUP'] as const) process.on(signal, () => undefined);
  process.once('SIGTERM', () => void run.stop());
  process.once('disconnect', () => void run.stop());
  if (await run.start()) startedUp();
}

class PieceRun {
  private readonly channel = new ProcessChannel<HeadCalls>(
    (message, done) => process.send!(message, undefined, {}, done),
    this.calls(),
  );
  private readonly metrics = new Metrics();
  /** The first reports arrive before the order does. */
  private readonly otherConnections = new CountedConnections();
  private readonly head = new FamilyHead(this.channel, this.otherConnections);
  private agent: Agent | undefined;
  private attachment: Attachment | undefined;
  private reported: Readiness | undefined;
  private logger: LogSource | undefined;
  /** Ends what others follow. */
  private readonly forwarding = new Map<string, () => void>();
  private isStopping = false;

  constructor() {
    process.on('message', (message: object) => void this.channel.take(message));
  }

  /** False: it has failed, and the process ends. */
  async start(): Promise<boolean> {
    const { theirs } = this.channel;
    try {
      const first = await theirs.order();
      for (const fd of first.sockets) inheritedSockets.add(fd);
      const { log, pieces } = first.config;
      const logger = createLogger({ level: log.level, format: log.json ? 'json' : 'text', module: 'agent' });
      this.logger = logger;
      this.agent = this.agentFor(pieces.node.attaches ? await this.attach(first, logger) : first, logger);
      await this.agent.start();
      this.reportReadiness();
      every(systemClock, READINESS_MS, () => this.reportReadiness());
      this.channel.tell('started');
      logger.info(`${pieces.here.join(', ')} is ready`);
      return true;
    } catch (error) {
      await theirs.failed(messageOf(error)).catch(() => undefined);
      process.exit(1);
    }
  }

  async stop(): Promise<void> {
    if (this.isStopping) return;
    this.isStopping = true;
    systemClock.setTimer(STOP_TIMEOUT_MS, () => process.exit(1));
    await this.agent?.stop();
    await this.attachment?.stop();
    // The pipe to the agent would keep this process alive.
    if (process.connected) process.disconnect!();
    endProcess(0);
  }

  /** Returns the assignment with the configuration that is in force now, so that no reload is missed. */
  private async attach({ config }: Assignment, logger: LogSource): Promise<Assignment> {
    const attachment = (this.attachment = new Attachment(
      config,
      { clock: systemClock, random: systemRandom, logger: { ...logger, info: logger.debug } },
      {
        onOutdated: (reason) => this.fail(new Error(reason)),
        onFatal: (reason) => this.fail(reason),
        // The head stops its programs in order.
        onLeft: () => undefined,
      },
    ));
    await attachment.start();
    attachment.reloadId = attachment.state.node.last!.reloadId;
    const order = await this.channel.theirs.order();
    if (!isDeepStrictEqual(order.config.tls, config.tls)) attachment.security.reload(order.config);
    logger.setLevel(order.config.log.level);
    return order;
  }

  private agentFor({ config, identity, received }: Assignment, logger: LogSource): Agent {
    const { metrics, channel, head, attachment } = this;
    const agent = new Agent(
      config,
      identity,
      { clock: systemClock, random: systemRandom, logger, metrics },
      {
        head,
        attachment,
        received,
        readConfig: () => channel.theirs.readConfig(),
        onReloaded: async (next) => (attachment ? undefined : channel.theirs.reloaded(next)),
        onReceived: (next) => channel.tell('received', next),
        onJoined: () => channel.tell('joined'),
        onLeft: () => channel.tell('left'),
        onJoinFailed: ({ message }) => channel.tell('gaveUp', message),
        onFatal: (reason) => this.end(reason),
      },
      composeAgent,
    );
    metrics.widen((names) => channel.theirs.readings(names));
    return agent;
  }

  /** The ACL mode concerns the whole agent, so its head must not just start this program again. */
  private end(reason: Error): void {
    if (reason instanceof StrongerAclMode) this.channel.tell('enforce', reason.mode);
    else if (reason instanceof WeakerServer) this.channel.tell('gaveUp', reason.message);
    else this.fail(reason);
  }

  /** Ends at once: acknowledged writes are durable, and nothing may be sent after a failed write. */
  private fail(reason: Error): void {
    this.logger?.error('this component cannot continue', { reason: messageOf(reason) });
    process.exit(1);
  }

  private reportReadiness(): void {
    const readiness = this.agent!.readiness();
    if (!isDeepStrictEqual(readiness, this.reported)) this.channel.tell('readiness', (this.reported = readiness));
  }

  private forwardLog(key: string, level: LogLevel | undefined): void {
    this.forwarding.get(key)?.();
    this.forwarding.delete(key);
    const forward = (record: LogRecord): void => this.channel.offer('logged', key, record);
    if (level && this.logger) this.forwarding.set(key, this.logger.follow(level, forward));
  }

  private calls(): PieceCalls {
    return {
      reload: () => this.agent?.reload(),
      leave: () => this.agent?.leave(),
      announceRestart: () => this.agent?.announceRestart(),
      respond: () => undefined,
      sockets: boundSockets,
      readings: (names) => this.metrics.readOwn(names),
      logged: (...line) => this.head.logged(...line),
      spent: (spent) => this.head.spentElsewhere(spent),
      forwardLog: (key, level) => this.forwardLog(key, level),
      connections: (...counts) => this.otherConnections.take(...counts),
    };
  }
}
