import type { AccessControl } from '../grant';

/** Tells fair shares which tokens exist, and their accessors. That is no use of a token. */
export const tokenDirectory = (access: AccessControl) => ({
  knows: (secret: string): boolean => access.knows?.(secret) ?? false,
  accessorOf(secret: string): string | Promise<string> {
    try {
      const grant = access.resolve(secret, false);
      return grant instanceof Promise ? grant.then(({ accessor }) => accessor).catch(() => '') : grant.accessor;
    } catch {
      return '';
    }
  },
});
