// An agent whose machine or pod has vanished closes no connection, so only a time limit ends a request to it.

/** An agent responds within this time, even if it has to wait for an election. */
export const RESPONSE_MS = 30_000;
const WAIT_MS = 60_000;

export interface LongPoll {
  /** The value of the parameter `wait`. */
  readonly wait: string;
  readonly silenceMsMax: number;
}

/** Returns the limits of a blocking query. Servers wait up to a sixteenth longer than they are asked to. */
export const longPoll = (waitMs = WAIT_MS): LongPoll => ({
  wait: `${Math.max(1, Math.round(waitMs))}ms`,
  silenceMsMax: Math.ceil((waitMs * 17) / 16) + RESPONSE_MS,
});
