import type { Resource } from './messages';

/** Yields versions of a rejected resource, and is told whether Envoy has accepted each. */
export type Trials = Generator<Resource, void, boolean>;

/** @param had what Envoy has acknowledged, or only its version if that was on an earlier stream */
export type TrialsOf = (invalid: Resource, had: Resource | string | undefined) => Trials;

interface Attempt {
  readonly version: string;
  readonly trials: Trials;
  next: Resource | void;
}

/** Gets the valid sections of a rejected listener or route table to one Envoy. Several services can share such a resource. */
export class Salvage {
  private readonly acknowledged: Map<string, Resource | string>;
  private attempts: Map<string, Attempt> | undefined;
  private isInherited: boolean;
  /** The name in the response that Envoy has not answered yet, if that is a trial. */
  private tried: string | undefined;

  constructor(
    private readonly trialsOf: TrialsOf,
    initialVersions: ReadonlyMap<string, string>,
  ) {
    this.acknowledged = new Map(initialVersions);
    this.isInherited = initialVersions.size > 0;
  }

  accepted(changed: ReadonlyMap<string, Resource>): void {
    for (const [name, resource] of changed) {
      this.acknowledged.set(name, resource);
      this.attempts?.delete(name);
    }
  }

  forget(names: readonly string[]): void {
    for (const name of names) {
      this.acknowledged.delete(name);
      this.attempts?.delete(name);
    }
  }

  rejected(name: string, invalid: Resource): void {
    const { version } = invalid;
    if (this.attempts?.get(name)?.version === version) return;
    const trials = this.trialsOf(invalid, this.acknowledged.get(name));
    (this.attempts ??= new Map()).set(name, { version, trials, next: trials.next().value });
  }

  /** Returns the content of the next trial, which the caller must send. */
  next(resources: ReadonlyMap<string, Resource>): ReadonlyMap<string, Resource> | undefined {
    if (this.isInherited) this.recognize(resources);
    if (!this.attempts) return undefined;
    for (const [name, { version, next }] of this.attempts) {
      if (!next || resources.get(name)?.version !== version) continue;
      this.tried = name;
      return new Map([[name, next]]);
    }
    return undefined;
  }

  /** Returns whether the response that Envoy has answered was a trial. */
  answered(isAccepted: boolean): boolean {
    const { tried } = this;
    if (tried === undefined) return false;
    this.tried = undefined;
    const attempt = this.attempts!.get(tried);
    if (attempt?.next && isAccepted) this.acknowledged.set(tried, attempt.next);
    if (attempt) attempt.next = attempt.trials.next(isAccepted).value;
    return true;
  }

  private recognize(resources: ReadonlyMap<string, Resource>): void {
    this.isInherited = false;
    for (const [name, resource] of resources)
      if (this.acknowledged.get(name) === resource.version) this.acknowledged.set(name, resource);
  }
}
