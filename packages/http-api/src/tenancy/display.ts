/**
 * Whether records are printed and read with their tenants. A process belongs to one cluster, so this is one flag for the process:
 * as a parameter, it would have to pass through every printer and every response, also in clusters that never use tenants.
 */
let holders = 0;

export const showsTenants = (): boolean => holders > 0;

/** Shows tenants until the returned function is called. Tests run several agents in one process, so the callers are counted. */
export function showTenants(): () => void {
  let isHeld = true;
  holders++;
  return () => {
    if (isHeld) holders--;
    isHeld = false;
  };
}
