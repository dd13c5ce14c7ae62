/**
 * An ordered lease is a UUID of version 8 that begins with the time of its creation. Its third group is 8000 if an agent has chosen
 * it, and 8001 if its holder has. Other UUIDs are valid leases, too, but are neither older nor newer than any other.
 */
const ORDERED = /^([\da-f]{8})-([\da-f]{4})-800([01])-/i;
const TIME_MAX = 2 ** 48 - 1;

function timeOf(lease: string | undefined): number | undefined {
  const parts = ORDERED.exec(lease ?? '');
  return parts ? parseInt(parts[1]! + parts[2]!, 16) : undefined;
}

/** A newer lease takes an instance from an older one, and never the other way round. */
export const isNewerLease = (lease: string, than: string | undefined): boolean =>
  (timeOf(lease) ?? -Infinity) > (timeOf(than) ?? Infinity);

/** A holder that chooses an ordered lease does not use it again after its release. */
export const isSingleUseLease = (lease: string): boolean => ORDERED.exec(lease)?.[3] === '1';

/** Returns an agent's lease that is newer than its predecessor, whatever the clocks say. It ends like the random UUID. */
export function leaseAfter(predecessor: string | undefined, nowMs: number, uuid: string): string {
  const timeMs = Math.min(Math.max(Math.floor(nowMs), (timeOf(predecessor) ?? 0) + 1), TIME_MAX);
  const time = timeMs.toString(16).padStart(12, '0');
  return `${time.slice(0, 8)}-${time.slice(8)}-8000${uuid.slice(18)}`;
}
