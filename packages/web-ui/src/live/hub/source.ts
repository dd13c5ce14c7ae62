import type { Problem } from '../../api/problem';
import type { RowsMessage } from '../messages';

/** Whom a {@link Source} asks, and for what. */
export interface SourceRequest {
  readonly secret: string;
  /** '' for the one of the agent. */
  readonly datacenter: string;
  /** The parameters that name the partition and the namespace. */
  readonly tenant: Readonly<Record<string, string>>;
  readonly topics: readonly string[];
}

export interface SourceEvents {
  changed(message: RowsMessage): void;
  /** The agent answers; `revision` is that of the newest data. */
  beat(revision: number): void;
  trouble(problem: Problem): void;
}

/** Follows topics until the signal aborts or the connection ends. */
export type Source = (request: SourceRequest, events: SourceEvents, signal: AbortSignal) => Promise<SourceEnd>;

/** `unsupported`: this way does not work here. */
export type SourceEnd = 'ended' | 'unsupported';

/** The agent does not count pages among those who watch a key. */
export const headersOf = ({ secret }: SourceRequest): Record<string, string> => ({
  'X-Tribune-Ui': '1',
  ...(secret !== '' && { 'X-Consul-Token': secret }),
});

/** Returns the parameters that each request of a source has. */
export const parametersOf = ({ datacenter, tenant }: SourceRequest): URLSearchParams =>
  new URLSearchParams({ ...(datacenter !== '' && { dc: datacenter }), ...tenant });
