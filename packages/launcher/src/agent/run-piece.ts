import type { AgentConfig } from '@tribune/config';
import {
  boundSockets,
  createLogger,
  endProcess,
  inheritedSockets,
  messageOf,
  Metrics,
  systemClock,
  systemRandom,
  useHostResolver,
  type LogLevel,
  type LogRecord,
  type LogSource,
} from '@tribune/platform';
import { Agent } from './agent';
import { composeAgent } from './compose-agent';
import { keepHeapSmall } from '../host/heap-size';
import { OwningAgent } from '../channel/owning-agent';
import type { AgentCalls, Neighbours, PieceCalls, WorkerAssignment } from '../channel/process-calls';
import { ProcessChannel } from '../channel/process-channel';
import { CountedConnections } from '../channel/shared-connections';

/** Shorter than the time after which the agent ends this process. */
const STOP_TIMEOUT_MS = 2_500;

/** Runs some pieces of the agent that has started this process, until that one stops it or ends. */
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
  private readonly channel = new ProcessChannel<AgentCalls>(
    (message, done) => process.send!(message, undefined, {}, done),
    this.calls(),
  );
  private readonly metrics = new Metrics();
  /** The first reports arrive before the order does. */
  private readonly otherConnections = new CountedConnections();
  private agent: Agent | undefined;
  private config: AgentConfig | undefined;
  private owner: OwningAgent | undefined;
  /** A change can arrive together with the order, before there is an agent to take it. */
  private neighbours: Neighbours | undefined;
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
      const order = await theirs.order();
      for (const fd of order.sockets) inheritedSockets.add(fd);
      const { log } = order.config;
      const logger = createLogger({ level: log.level, format: log.json ? 'json' : 'text', module: 'agent' });
      this.config = order.config;
      this.logger = logger;
      this.agent = this.agentFor(order, logger);
      if (order.issued) this.agent.useIssued(order.issued);
      await this.agent.start();
      // What has changed since the order.
      if (this.config !== order.config) await this.agent.reload();
      this.channel.tell('started');
      logger.info(`${order.config.pieces.here.join(', ')} is ready`);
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
    // The pipe to the agent would keep this process alive.
    if (process.connected) process.disconnect();
    endProcess(0);
  }

  private agentFor({ config, identity, neighbours }: WorkerAssignment, logger: LogSource): Agent {
    const { metrics } = this;
    this.owner = new OwningAgent(
      this.channel,
      config.audit.length > 0,
      this.otherConnections,
      this.neighbours ?? neighbours,
    );
    const { theirs } = this.channel;
    const agent = new Agent(
      config,
      identity,
      { clock: systemClock, random: systemRandom, logger, metrics },
      {
        owner: this.owner,
        readConfig: () => this.config!,
        onJoined: () => undefined,
        onLeft: () => undefined,
        onFatal: (reason) => {
          logger.error('this component cannot continue', { reason: messageOf(reason) });
          // At once: acknowledged writes are durable, and nothing may be sent after a failed write.
          process.exit(1);
        },
      },
      composeAgent,
    );
    metrics.widen((names) => theirs.readings(names));
    return agent;
  }

  private forwardLog(key: string, level: LogLevel | undefined): void {
    this.forwarding.get(key)?.();
    this.forwarding.delete(key);
    const forward = (record: LogRecord): void => this.channel.offer('logged', key, record);
    if (level && this.logger) this.forwarding.set(key, this.logger.follow(level, forward));
  }

  private calls(): PieceCalls {
    return {
      checkReload: async (config) => (await this.agent?.prepareReload(() => config))?.problems ?? [],
      reload: async (config) => {
        this.config = config;
        return (await this.agent?.reload()) ?? [];
      },
      setToken: (...token) => this.agent?.setToken(...token),
      useIssued: (issued) => this.agent?.useIssued(issued),
      useNeighbours: (neighbours) => {
        this.neighbours = neighbours;
        this.owner?.useNeighbours(neighbours);
      },
      respond: () => undefined,
      sockets: boundSockets,
      readings: (names) => this.metrics.readOwn(names),
      logged: (...line) => this.owner?.logged(...line),
      spent: (spent) => this.owner?.spentElsewhere(spent),
      forwardLog: (key, level) => this.forwardLog(key, level),
      connections: (...counts) => this.otherConnections.take(...counts),
    };
  }
}
