import type { ClientLimits, Spent } from '@tribune/client-limits';
import type { LogRecord, LogSource, OtherConnections } from '@tribune/platform';
import { Telemetry, type Interval } from '@tribune/telemetry';
import type { ConnectionKind, HeadCalls } from './process-calls';
import type { ProcessChannel } from './process-channel';
import { SharedConnections, type CountedConnections } from './shared-connections';

/** The agent that has started this program. Through it, the programs of its family share their limits, metrics and logs. */
export class FamilyHead {
  private readonly shared: SharedConnections;
  private readonly followers = new Map<number, (record: LogRecord) => void>();
  private limits: ClientLimits | undefined;
  private followed = 0;

  constructor(
    private readonly channel: ProcessChannel<HeadCalls>,
    others: CountedConnections,
  ) {
    this.shared = new SharedConnections(others, (kind, counts) => channel.tell('connections', kind, counts));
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
    return new FamilyTelemetry(this.channel, ...options);
  }
}

class FamilyTelemetry extends Telemetry {
  constructor(
    private readonly channel: ProcessChannel<HeadCalls>,
    ...options: ConstructorParameters<typeof Telemetry>
  ) {
    super(...options);
  }

  /** The head notes what is counted. */
  override async start(): Promise<void> {}

  override interval(): Promise<Interval> {
    return this.channel.theirs.interval();
  }

  override expose(): Promise<string> {
    return this.channel.theirs.telemetry();
  }
}
