import { Changes, type Follow } from './changes';

/** What code that decides or writes gets of a value that another component has. */
export interface Current<T> {
  /** This is undefined until the source has sent the value, and whenever the source is lost. */
  readonly current: T | undefined;
  readonly follow: Follow;
}

/** A copy of a value that another component has, which knows whether it is current. */
export class Followed<T> implements Current<T> {
  private readonly changes = new Changes();
  private value: T | undefined;
  private isCurrent = false;
  readonly follow: Follow = this.changes.follow;

  get current(): T | undefined {
    return this.isCurrent ? this.value : undefined;
  }

  /** This can be outdated. It is only for reports, and for guesses that cost nothing if they are wrong, such as where to connect. */
  get last(): T | undefined {
    return this.value;
  }

  /** The source has sent the whole value, and will send each later change. */
  set(value: T): void {
    this.value = value;
    this.isCurrent = true;
    this.changes.notify();
  }

  lose(): void {
    if (!this.isCurrent) return;
    this.isCurrent = false;
    this.changes.notify();
  }
}
