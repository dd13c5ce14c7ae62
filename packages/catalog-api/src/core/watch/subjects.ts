import { BoundedMap, type Clock, type Timer } from '@tribune/platform';
import { ApiError } from '@tribune/protocol';
import type { Subject } from './subject';

type AnySubject = Subject<unknown, unknown>;

interface Held {
  readonly subject: AnySubject;
  users: number;
  idle: Timer | undefined;
}

export interface SubjectsLimits {
  /** Different watched subjects: services, prefixes. */
  readonly subjectsMax: number;
  /** Time for which a subject without watchers keeps its changes, for clients that reconnect. Milliseconds. */
  readonly idleMs: number;
}

/** Watches of the same thing share a {@link Subject}, and with it every evaluation. */
export class Subjects {
  private readonly held = new BoundedMap<string, Held>({
    sizeMax: () => this.limits.subjectsMax,
    isPinned: ({ users }) => users > 0,
    onEvict: (held, name) => this.drop(name, held),
  });

  constructor(
    private readonly limits: SubjectsLimits,
    private readonly clock: Clock,
  ) {}

  get size(): number {
    return this.held.size;
  }

  /** To be given back with {@link release}. */
  take<S extends Subject<unknown, unknown>>(name: string, make: () => S): S {
    let held = this.held.get(name);
    if (!held) {
      const isFull = this.held.size >= this.limits.subjectsMax && !this.held.evictOldest();
      if (isFull || !this.held.makeRoomForKey(name))
        throw new ApiError({ code: 'RESOURCE_EXHAUSTED' }, 'too many different subjects are watched on this server');
      held = { subject: make() as unknown as AnySubject, users: 0, idle: undefined };
      this.held.set(name, held);
    }
    held.idle?.cancel();
    held.idle = undefined;
    held.users++;
    return held.subject as unknown as S;
  }

  release(name: string): void {
    const held = this.held.get(name);
    if (!held || --held.users > 0) return;
    held.idle = this.clock.setTimer(this.limits.idleMs, () => this.drop(name, held));
  }

  close(): void {
    for (const [name, held] of this.held) this.drop(name, held);
  }

  private drop(name: string, held: Held): void {
    held.idle?.cancel();
    held.subject.close();
    this.held.delete(name);
  }
}
