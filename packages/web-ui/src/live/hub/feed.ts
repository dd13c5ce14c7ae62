import { isRefusal, type Problem } from '../../api/problem';
import { LISTS, type RowsMessage, type Sender, type StateMessage } from '../messages';
import { Follower, type FollowerPorts, type Pace } from './follower';
import { Lanes } from './lanes';

/** Further topics get a request of their own, so that no address becomes too long. */
const TOPICS_MAX = 32;

/** What all feeds share. */
export interface Network extends Pick<FollowerPorts, 'proxy'> {
  readonly polls: Lanes;
}

/** What the tabs with one token follow in one datacenter and tenant: the two lists, and in other requests all details. */
export class Feed {
  private readonly lists: Follower;
  /** By their topics. */
  private details = new Map<string, Follower>();
  private history: string | undefined;
  private revision = 0;
  private isRefused = false;
  /** A datacenter that does not respond must not take all connections. */
  private readonly ownTurn = new Lanes(1);

  constructor(
    private readonly sender: Sender,
    private readonly network: Network,
    private readonly tell: (message: RowsMessage | StateMessage) => void,
  ) {
    this.lists = this.followerOf(LISTS);
  }

  get state(): StateMessage {
    const currentMs = Math.min(...this.followers.map((one) => one.currentMs));
    return { type: 'state', history: this.history, revision: this.revision, currentMs, problem: this.problem };
  }

  /** What is known about a topic. */
  messagesOf(topic: string): readonly RowsMessage[] {
    return this.followers.flatMap((one) => one.messagesOf(topic));
  }

  /** With the pace `stream`, it keeps at most two connections open. */
  follow(topics: readonly string[], pace: Pace): void {
    const sorted = [...new Set(topics)].sort();
    const next = new Map<string, Follower>();
    for (let at = 0; at < sorted.length; at += TOPICS_MAX) {
      const part = sorted.slice(at, at + TOPICS_MAX);
      const name = JSON.stringify(part);
      next.set(name, this.details.get(name) ?? this.followerOf(part));
    }
    for (const [name, follower] of this.details) if (!next.has(name)) follower.stop();
    this.details = next;
    for (const [at, follower] of this.followers.entries())
      follower.setPace(pace === 'stream' && at > 1 ? 'shown' : pace);
  }

  hurry(): void {
    for (const follower of this.followers) follower.hurry();
  }

  stop(): void {
    for (const follower of this.followers) follower.stop();
  }

  private get followers(): readonly Follower[] {
    return [this.lists, ...this.details.values()];
  }

  private get problem(): Problem | undefined {
    const problems = this.followers.flatMap(({ problem }) => problem ?? []);
    return problems.find(isRefusal) ?? problems[0];
  }

  private followerOf(topics: readonly string[]): Follower {
    const { proxy, polls } = this.network;
    const follower: Follower = new Follower(this.sender, topics, {
      proxy,
      inTurn: (poll) => this.ownTurn.run(() => polls.run(poll)),
      rows: this.tell,
      history: (history) => {
        if (this.history !== undefined && this.history !== history) this.forgetAllBut(follower);
        this.history = history;
        this.tell(this.state);
      },
      changed: () => {
        const wasRefused = this.isRefused;
        this.isRefused = isRefusal(this.problem);
        if (this.isRefused && !wasRefused) this.forgetAllBut(undefined);
        this.revision = Math.max(this.revision, follower.revision);
        this.tell(this.state);
      },
    });
    return follower;
  }

  /** The tabs drop their rows, too, when they see the next state. */
  private forgetAllBut(current: Follower | undefined): void {
    this.revision = 0;
    for (const follower of this.followers) if (follower !== current) follower.forget();
  }
}
