import type { Selectors } from '@tribune/http-api';

/** Who has logged in, according to a system outside of the cluster. */
export interface Identity {
  /** What the selectors of binding rules are evaluated on. */
  readonly selectable: object;
  /** For `${…}` in the names of binding rules. */
  readonly variables: ReadonlyMap<string, string>;
  /** The page that ends the session at the other system. */
  readonly logoutUrl?: string | undefined;
}

/** A way to log in: the configuration of an auth method, ready for use. */
export interface Verifier {
  readonly fields: Selectors;
  /** All variables that an identity can have. */
  readonly variables: readonly string[];
  /** Throws an error for a token that is not valid. */
  verify(bearerToken: string): Promise<Identity>;
}
