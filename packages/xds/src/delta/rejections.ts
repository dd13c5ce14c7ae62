import type { Kind } from './messages';
import type { Changes } from './subscription';

/** A resource that Envoy has rejected. It keeps what it had before. */
export interface Rejection {
  readonly kind: Kind;
  readonly name: string;
  /** In the words of Envoy. */
  readonly reason: string;
}

const REASON_LENGTH_MAX = 4_096;

/** What one Envoy rejects at the moment. */
export class Rejections {
  private readonly known = new Map<string, Rejection>();

  get all(): readonly Rejection[] {
    return [...this.known.values()];
  }

  /** Envoy has answered a response, with an error if it has rejected something in it. */
  answered(kind: Kind, { changed, removed }: Changes, error: string | undefined): void {
    if (error === undefined && this.known.size === 0) return;
    for (const name of [...changed.keys(), ...removed]) this.known.delete(`${kind}/${name}`);
    if (error === undefined) return;
    const reason = error.slice(0, REASON_LENGTH_MAX);
    for (const name of culprits([...changed.keys()], error)) this.known.set(`${kind}/${name}`, { kind, name, reason });
  }
}

/** Envoy takes over the other resources of a response. Most of its messages name those that are wrong. */
function culprits(names: readonly string[], error: string): readonly string[] {
  const named = names.filter((name) => error.includes(name));
  return named.length > 0 ? named : names;
}
