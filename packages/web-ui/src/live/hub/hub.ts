import { LISTS, type FollowMessage, type FromTab, type RowsMessage, type StateMessage, type ToTab } from '../messages';
import { Feed, type Network } from './feed';
import { Lanes } from './lanes';

/** A tab that says nothing for this time has crashed or sleeps. Milliseconds. */
const SILENT_MS_MAX = 180_000;
const POLLS_MAX = 2;

type Port = (message: ToTab) => void;

interface Tab extends FollowMessage {
  readonly aliveMs: number;
}

/**
 * Has the connections to the agent for all tabs. A browser allows six: the feed of the tab that the user turned to last has two
 * streams, all other feeds take turns on two more, and two remain for the requests of pages.
 */
export class Hub {
  private readonly tabs = new Map<Port, Tab>();
  private readonly feeds = new Map<string, Feed>();
  private readonly network: Network = { polls: new Lanes(POLLS_MAX), proxy: { buffersUntilMs: 0 } };
  private keeping: ReturnType<typeof setTimeout> | undefined;

  /** @param keptMs how long the lists are followed after the last tab has left: it may only be loading again */
  constructor(private readonly keptMs = 0) {
    setInterval(() => {
      for (const [port, { aliveMs }] of this.tabs) if (Date.now() - aliveMs > SILENT_MS_MAX) this.leave(port);
    }, SILENT_MS_MAX / 3);
  }

  /** Returns what to call with the messages of the tab. */
  join(port: Port): (message: FromTab) => void {
    return (message) => {
      if (message.type === 'follow') this.follow(port, message);
      else if (message.type === 'leave') this.leave(port);
      else for (const feed of this.feeds.values()) feed.hurry();
    };
  }

  private follow(port: Port, message: FollowMessage): void {
    const { name, sender } = message;
    const before = this.tabs.get(port);
    this.tabs.set(port, { ...message, aliveMs: Date.now() });
    const feed = this.feeds.get(name) ?? new Feed(sender, this.network, (told) => this.tell(name, told));
    this.feeds.set(name, feed);
    this.settle();
    const known = before?.name === name ? topicsOf(before) : [];
    const added = topicsOf(message).filter((topic) => !known.includes(topic));
    for (const told of [feed.state, ...added.flatMap((topic) => feed.messagesOf(topic))]) port({ ...told, name });
  }

  private leave(port: Port): void {
    if (!this.tabs.delete(port)) return;
    if (this.tabs.size === 0 && this.keptMs > 0) this.keeping = setTimeout(() => this.settle(), this.keptMs);
    else this.settle();
  }

  /** Follows what the tabs need now, and no more. */
  private settle(): void {
    clearTimeout(this.keeping);
    const tabs = [...this.tabs.values()].sort((a, b) => b.attendedMs - a.attendedMs);
    for (const [name, feed] of this.feeds) {
      const own = tabs.filter((tab) => tab.name === name);
      const [first] = own;
      if (first) {
        const pace = first === tabs[0] ? 'stream' : first.attendedMs > 0 ? 'shown' : 'hidden';
        feed.follow(
          own.flatMap(({ topics }) => topics),
          pace,
        );
      } else {
        feed.stop();
        this.feeds.delete(name);
      }
    }
  }

  private tell(name: string, message: RowsMessage | StateMessage): void {
    for (const [port, tab] of this.tabs)
      if (tab.name === name && (message.type === 'state' || topicsOf(tab).includes(message.topic)))
        port({ ...message, name });
  }
}

const topicsOf = ({ topics }: FollowMessage): readonly string[] => [...LISTS, ...topics];
