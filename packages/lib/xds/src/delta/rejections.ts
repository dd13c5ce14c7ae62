import type { Kind } from './messages';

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

  add(kind: Kind, name: string, error: string): void {
    this.known.set(`${kind}/${name}`, { kind, name, reason: error.slice(0, REASON_LENGTH_MAX) });
  }

  delete(kind: Kind, names: Iterable<string>): void {
    if (this.known.size > 0) for (const name of names) this.known.delete(`${kind}/${name}`);
  }
}

/** Returns the invalid resource of a rejected response, if that is certain. Envoy names an invalid cluster or listener, but no route. */
export function culpritOf(kind: Kind, names: readonly string[], error: string): string | undefined {
  const isNamed = names.length > 1 && (kind === 'clusters' || kind === 'listeners');
  const suspects = isNamed
    ? names.filter((name) => error.includes(`"${name}"`) || error.includes(` ${name}: `))
    : names;
  return suspects.length === 1 ? suspects[0] : undefined;
}
