import type { Problem } from '../../api/problem';
import { Follower } from './follower';
import { LISTS, type FromTab, type RowsMessage, type ToTab } from '../messages';
import type { SourceRequest } from './source';

/** A tab that says nothing for this time has crashed; hidden ones speak once a minute. Milliseconds. */
const SILENT_MS_MAX = 180_000;
/** More topics than these are given up by the tabs that have followed them for the longest time. */
const TOPICS_MAX = 32;

interface Tab {
  readonly port: Pick<MessagePort, 'postMessage'>;
  aliveMs: number;
  /** Token, datacenter and tenant. */
  scope: string;
  topics: readonly string[];
}

/** What tabs with the same token follow in the same datacenter and tenant: the two lists, and on another connection all details. */
interface Scope {
  readonly lists: Follower;
  details: Follower | undefined;
  /** The last sign of life, which tells a new tab how old the lists are. */
  beat: ToTab | undefined;
}

/** Has the connections to the agent for all tabs: a browser allows six of them. */
export class Hub {
  private readonly tabs = new Set<Tab>();
  private readonly scopes = new Map<string, Scope>();
  private keeping: ReturnType<typeof setTimeout> | undefined;

  /** @param keptMs how long the lists are followed after the last tab has left: it may only be loading again */
  constructor(private readonly keptMs = 0) {
    setInterval(() => {
      for (const tab of this.tabs) if (Date.now() - tab.aliveMs > SILENT_MS_MAX) this.leave(tab);
    }, SILENT_MS_MAX / 3);
  }

  /** Returns what to call with the messages of the tab. */
  join(port: Tab['port']): (message: FromTab) => void {
    const tab: Tab = { port, aliveMs: Date.now(), scope: '', topics: [] };
    return (message) => {
      tab.aliveMs = Date.now();
      if (message.type === 'leave') return this.leave(tab);
      if (message.type === 'follow') this.follow(tab, message);
      else this.scopes.get(tab.scope)?.lists.hurry();
    };
  }

  private follow(tab: Tab, { secret, datacenter, tenant, topics }: FromTab & { type: 'follow' }): void {
    this.endKeeping();
    const before = { scope: tab.scope, topics: tab.topics };
    tab.scope = JSON.stringify([datacenter, tenant, secret]);
    tab.topics = topics;
    this.tabs.add(tab);
    const known = this.scopes.get(tab.scope) ?? this.open(tab.scope, { secret, datacenter, tenant, topics: LISTS });
    if (before.scope !== tab.scope) {
      for (const topic of LISTS) this.tell(tab, known.lists.messagesOf(topic));
      if (known.beat) tab.port.postMessage(known.beat);
    }
    this.settle();
    const isNew = (topic: string): boolean => before.scope !== tab.scope || !before.topics.includes(topic);
    for (const topic of topics.filter(isNew)) this.tell(tab, known.details?.messagesOf(topic) ?? []);
  }

  private open(name: string, request: SourceRequest): Scope {
    const lists = new Follower(request, this.eventsFor(name));
    const scope: Scope = { lists, details: undefined, beat: undefined };
    this.scopes.set(name, scope);
    return scope;
  }

  private leave(tab: Tab): void {
    this.tabs.delete(tab);
    if (this.tabs.size === 0 && this.keptMs > 0)
      this.keeping ??= setTimeout(() => {
        this.endKeeping();
        this.settle();
      }, this.keptMs);
    this.settle();
  }

  private endKeeping(): void {
    clearTimeout(this.keeping);
    this.keeping = undefined;
  }

  /** Follows what the tabs need now, and no more. */
  private settle(): void {
    for (const [name, scope] of this.scopes) this.settleScope(name, scope);
  }

  private settleScope(name: string, scope: Scope): void {
    const tabs = [...this.tabs].filter((tab) => tab.scope === name);
    const topics = [...new Set(tabs.flatMap((tab) => tab.topics))].slice(-TOPICS_MAX).sort();
    if (topics.join('\n') !== (scope.details?.request.topics.join('\n') ?? '')) {
      scope.details?.stop();
      const request = { ...scope.lists.request, topics };
      scope.details = topics.length > 0 ? new Follower(request, this.eventsFor(name)) : undefined;
    }
    if (tabs.length > 0 || this.keeping) return;
    scope.lists.stop();
    this.scopes.delete(name);
  }

  private eventsFor(scope: string) {
    const toAll = (message: ToTab): void => {
      for (const tab of this.tabs) if (tab.scope === scope) tab.port.postMessage(message);
    };
    return {
      changed: (message: RowsMessage) => {
        for (const tab of this.tabs) if (tab.scope === scope) this.tell(tab, [message]);
      },
      beat: (revision: number) => {
        const beat: ToTab = { type: 'beat', revision, atMs: Date.now() };
        const known = this.scopes.get(scope);
        if (known) known.beat = beat;
        toAll(beat);
      },
      trouble: (problem: Problem) => toAll({ type: 'trouble', problem }),
    };
  }

  private tell(tab: Tab, messages: readonly RowsMessage[]): void {
    const isWanted = ({ topic }: RowsMessage): boolean =>
      (LISTS as readonly string[]).includes(topic) || tab.topics.includes(topic);
    for (const message of messages.filter(isWanted)) tab.port.postMessage(message);
  }
}
