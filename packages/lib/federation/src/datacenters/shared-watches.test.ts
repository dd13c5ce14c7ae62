import type { WatchEvent } from '@tribune/protocol';
import { SharedWatches, type RemoteSubject } from './shared-watches';

type Event = WatchEvent<string, string>;

/** A subscription whose events the test sends. */
class Subscription {
  opened = 0;
  private queue: (Event | Error)[] = [];
  private wake = (): void => undefined;

  readonly subject: RemoteSubject<string, string> = {
    name: 'dc2/services',
    open: (signal) => this.events(signal),
    idOf: (item) => item,
    idOfKey: (key) => key,
  };

  send(...events: (Event | Error)[]): void {
    this.queue.push(...events);
    this.wake();
  }

  private async *events(signal: AbortSignal): AsyncGenerator<Event> {
    this.opened++;
    signal.addEventListener('abort', () => this.wake());
    while (!signal.aborted) {
      const event = this.queue.shift();
      if (event instanceof Error) throw event;
      if (event) yield event;
      else await new Promise<void>((resolve) => (this.wake = resolve));
    }
  }
}

const history = 'h';
const snapshot = (revision: number, ...items: string[]): Event => ({ kind: 'snapshot', revision, items, history });
const delta = (revision: number, upserts: string[], removals: string[] = []): Event => ({
  ...{ kind: 'delta', revision, upserts, removals, history },
});

describe('watches of the same thing in another datacenter', () => {
  let subscription: Subscription;
  let watches: SharedWatches;
  let signal: AbortSignal;
  beforeEach(() => {
    subscription = new Subscription();
    watches = new SharedWatches();
    ({ signal } = new AbortController());
  });
  const watch = (): AsyncGenerator<Event> => watches.watch(subscription.subject, signal);
  const next = async (from: AsyncGenerator<Event>): Promise<Event> => (await from.next()).value as Event;

  test('share one subscription, and each begins with a snapshot', async () => {
    const first = watch();
    subscription.send(snapshot(1, 'a', 'b'), delta(2, ['c'], ['a']));
    expect(await next(first)).toMatchObject({ kind: 'snapshot' });
    await new Promise(setImmediate);
    const second = watch();
    expect(await next(second)).toEqual(snapshot(2, 'b', 'c'));
    subscription.send(delta(3, ['d']));
    expect(await next(second)).toEqual(delta(3, ['d']));
    expect(subscription.opened).toBe(1);
    await first.return(undefined);
    expect(watches.size).toBe(1);
    await second.return(undefined);
    expect(watches.size).toBe(0);
  });

  test('a slow watcher gets a snapshot instead of a long list of changes', async () => {
    const slow = watch();
    subscription.send(snapshot(1));
    await next(slow);
    for (let i = 2; i < 2_200; i++) subscription.send(delta(i, [`s${i}`]));
    await new Promise(setImmediate);
    const event = await next(slow);
    expect(event).toMatchObject({ kind: 'snapshot', revision: 2_199 });
    expect(event.kind === 'snapshot' && event.items).toHaveLength(2_198);
    await slow.return(undefined);
  });

  test('fail together, and the next one opens a new subscription', async () => {
    const both = [watch(), watch()];
    subscription.send(new Error('cut'));
    await Promise.all(both.map((one) => expect(one.next()).rejects.toThrow('cut')));
    const later = watch();
    subscription.send(snapshot(5, 'a'));
    expect(await next(later)).toEqual(snapshot(5, 'a'));
    expect(subscription.opened).toBe(2);
    await later.return(undefined);
  });
});
