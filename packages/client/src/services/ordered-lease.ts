import { randomUUID } from 'node:crypto';

/**
 * Returns a lease that begins with the time, in the form that `lease.proto` describes. It takes the instance from any older lease, and
 * a late copy of its registration cannot displace a newer one. It is newer than `former` even if the clock has been set back.
 */
export function orderedLease(former = ''): string {
  const formerMs = /^.{14}800[01]-/.test(former) ? parseInt(former.slice(0, 8) + former.slice(9, 13), 16) : 0;
  const time = Math.max(Date.now(), formerMs + 1)
    .toString(16)
    .padStart(12, '0');
  return `${time.slice(0, 8)}-${time.slice(8)}-8001${randomUUID().slice(18)}`;
}
