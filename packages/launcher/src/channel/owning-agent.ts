import type { AgentControl, AuditSink } from '@tribune/catalog-api';
import type { ClientLimits, Spent } from '@tribune/client-limits';
import {
  Changes,
  Telemetry,
  type Interval,
  type IssuedCertificate,
  type LogRecord,
  type LogSource,
  type OtherConnections,
} from '@tribune/platform';
import type { PieceControl } from '@tribune/protocol';
import type { AgentCalls, ConnectionKind, Neighbours } from './process-calls';
import type { ProcessChannel } from './process-channel';
import { SharedConnections, type CountedConnections } from './shared-connections';

/** Lines of the audit log that the agent has not taken yet; further ones are dropped, as with a stalled disk. Bytes. */
const WAITING_MAX = 16 << 20;

/** The agent that has started this process for some of its pieces: what holds for the agent as a whole is there. */
export class OwningAgent {
  readonly control: AgentControl;
  /** The same without pieces that other programs have started: for these. */
  readonly ownControl: PieceControl;
  readonly audit: AuditSink | undefined;
  /** This notifies when the neighbours have changed. */
  readonly changes = new Changes();
  private readonly shared: SharedConnections;
  private readonly followers = new Map<number, (record: LogRecord) => void>();
  private limits: ClientLimits | undefined;
  private followed = 0;
  private waiting = 0;

  constructor(
    private readonly channel: ProcessChannel<AgentCalls>,
    hasAudit: boolean,
    others: CountedConnections,
    public neighbours: Neighbours,
  ) {
    const { theirs } = channel;
    this.control = {
      components: () => theirs.components(),
      reload: () => theirs.reload(),
      leave: () => theirs.leave(),
      setToken: (name, secret) => theirs.setToken(name, secret),
    };
    this.ownControl = {
      reload: () => theirs.reloadHere(),
      leave: () => theirs.leave(),
      setToken: (name, secret) => theirs.setTokenHere(name, secret),
      metrics: (names) => theirs.metricsHere(names),
    };
    this.audit = hasAudit ? { write: (line) => void this.write(line) } : undefined;
    this.shared = new SharedConnections(others, (kind, counts) => channel.tell('connections', kind, counts));
  }

  /** All processes of the agent get it. */
  useIssued(issued: IssuedCertificate): void {
    this.channel.tell('useIssued', issued);
  }

  reportCutOff(isCutOff: boolean): void {
    this.channel.tell('cutOff', isCutOff);
  }

  useNeighbours(neighbours: Neighbours): void {
    this.neighbours = neighbours;
    this.changes.notify();
  }

  /** Who follows this log gets the lines of all processes. */
  logOf(own: LogSource): LogSource {
    return {
      ...own,
      follow: (level, listener) => {
        const follower = ++this.followed;
        this.followers.set(follower, listener);
        this.channel.tell('followLog', follower, level);
        return () => {
          this.followers.delete(follower);
          this.channel.tell('unfollowLog', follower);
        };
      },
    };
  }

  logged(follower: number, record: LogRecord): void {
    this.followers.get(follower)?.(record);
  }

  connections(kind: ConnectionKind): OtherConnections {
    return this.shared.of(kind);
  }

  /** From now on, these limits share their budgets with the other processes. */
  shareLimits(limits: ClientLimits): void {
    this.limits = limits;
    limits.share((spent) => this.channel.offer('spent', spent));
  }

  spentElsewhere(spent: readonly Spent[]): void {
    this.limits?.charge(spent);
  }

  /** Whether `limits.rpc_rate` allows a request now. */
  takeServerRequest(): Promise<boolean> {
    return this.channel.theirs.takeServerRequest();
  }

  /** The metrics of all processes under Consul's names. */
  telemetry(...options: ConstructorParameters<typeof Telemetry>): Telemetry {
    return new OwnersTelemetry(this.channel, ...options);
  }

  private async write(line: string): Promise<void> {
    if (this.waiting > WAITING_MAX) return;
    this.waiting += line.length;
    await this.channel.theirs.audit(line).catch(() => undefined);
    this.waiting -= line.length;
  }
}

class OwnersTelemetry extends Telemetry {
  constructor(
    private readonly channel: ProcessChannel<AgentCalls>,
    ...options: ConstructorParameters<typeof Telemetry>
  ) {
    super(...options);
  }

  /** The agent notes what is counted. */
  override async start(): Promise<void> {}

  override interval(): Promise<Interval> {
    return this.channel.theirs.interval();
  }

  override expose(): Promise<string> {
    return this.channel.theirs.telemetry();
  }
}
