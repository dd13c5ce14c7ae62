import type { CallSender } from '@tribune/protocol';

/** How many queries each client may send. */
export interface QueryLimit {
  /** Nothing has to be asked while there is no limit. */
  isOn(): boolean;
  /** Counts a query, and tells whether it is refused. `token`: '' for that of the agent. */
  refuses(sender: CallSender, token: string): boolean;
}
