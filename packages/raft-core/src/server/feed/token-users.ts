import { ANONYMOUS_SECRET, secretName } from '@tribune/acl';

/** Finds the feeds that use a token, so that a login or logout costs the others nothing. */
export class TokenUsers<User> {
  /** The keys are the names of the tokens' entries. One feed can use a token for itself and for a client. */
  private readonly uses = new Map<string, Set<{ readonly user: User }>>();

  /** The returned function ends this use. */
  add(secret: string, user: User): () => void {
    const name = secretName(secret || ANONYMOUS_SECRET);
    const use = { user };
    const uses = this.uses.get(name) ?? new Set();
    this.uses.set(name, uses.add(use));
    return () => {
      if (uses.delete(use) && uses.size === 0) this.uses.delete(name);
    };
  }

  *of(entryName: string): Generator<User> {
    for (const { user } of this.uses.get(entryName) ?? []) yield user;
  }
}
