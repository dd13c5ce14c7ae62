interface Claim {
  readonly token: string | symbol;
  readonly ids: ReadonlySet<string>;
  readonly done: Promise<unknown>;
}

/**
 * Registrations of different tokens that name the same ID take turns. Otherwise both could find it free, and the later one
 * would take it over. There is one claim for each request in progress.
 */
export class IdClaims {
  private readonly claims = new Set<Claim>();

  /** A symbol in the place of the token takes turns with all others. */
  async during<T>(token: string | symbol, given: readonly string[], work: () => Promise<T>): Promise<T> {
    const ids = given.map((id) => id.toLowerCase());
    const earlier = [...this.claims].filter((one) => one.token !== token && ids.some((id) => one.ids.has(id)));
    const claim = { token, ids: new Set(ids), done: Promise.allSettled(earlier.map(({ done }) => done)).then(work) };
    this.claims.add(claim);
    try {
      return await claim.done;
    } finally {
      this.claims.delete(claim);
    }
  }
}
