import type { Asker } from './passed-call';

/** The token of a request to another datacenter. One that is valid in this datacenter only counts as none there. */
export function tokenAbroad(caller: Asker): string {
  try {
    const grant = caller.grant();
    return !(grant instanceof Promise) && grant.isLocal ? '' : caller.token;
  } catch {
    // It may be a local one of the other datacenter.
    return caller.token;
  }
}
