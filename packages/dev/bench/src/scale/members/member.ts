/** An agent or a proxy of a run. */
export interface Member {
  /** An agent has all its instances in the catalog and has its session; a proxy is connected and configured. */
  readonly isReady: boolean;
  /** The newest change of the database that it has seen. */
  readonly change: number;
  readonly lostSessions: number;
  /** The server that a proxy is connected to, by its place. */
  readonly server?: number | undefined;
  /** Resolves when its requests are under way. */
  start(): Promise<void>;
  /** The application of an agent begins to watch its upstreams. */
  watch?(): void;
  /** Replaces an instance by a new version. It is not ready until that has succeeded. */
  deploy(): Promise<void>;
}
