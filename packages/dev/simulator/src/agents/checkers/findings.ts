import type { Failure, History, Reader, Reading, Write } from '../history';

/** A checker yields one sentence for each broken promise that it finds in a history. */
export type Checker = (history: History) => Iterable<string>;

export const seconds = (ms: number): string => `${(ms / 1000).toFixed(3)} s`;

export const nameOf = ({ via, agent, token }: Reader): string =>
  `${via} at ${agent} with token ${Number(token.slice(-12))}`;

export const describe = (reading: Reading): string =>
  `${nameOf(reading)}, sent at ${seconds(reading.sentMs)}, got ${reading.outcome} at ${seconds(reading.receivedMs)}` +
  (reading.text ? ` (${reading.text.trim().slice(0, 200)})` : '');

export const describeFailure = ({ request, agent, sentMs, status, text }: Failure): string =>
  `${request} at ${agent}, sent at ${seconds(sentMs)}, got ${status} (${text.trim().slice(0, 200)})`;

/** This is how a request fails with `down_policy = "deny"`. It is allowed wherever an error is, and nowhere else. */
export const isDownRefusal = ({ text = '' }: { readonly text?: string }): boolean =>
  text.includes('down_policy is deny');

/** Responses and messages of streams alike. */
export const allReadings = ({ readings, subscriptions }: History): Reading[] => [
  ...readings,
  ...subscriptions.flatMap((subscription) => subscription.readings),
];

/** Versions are numbered in the order of their writes, from 1. */
export const writeOf = ({ writes }: History, version: number): Write | undefined => writes[version - 1];

/** The last write of a subject that was acknowledged before a time. */
export const lastBefore = ({ writes }: History, { subject }: Reader, atMs: number): Write | undefined =>
  writes.findLast((write) => write.subject === subject && write.acknowledgedMs < atMs);

/** Whether a version can be as new as a write. One whose outcome is unknown may have taken effect at any time. */
export const mayInclude = (history: History, version: number, write: Write): boolean =>
  version >= write.version || writeOf(history, version)?.acknowledgedMs === Infinity;
