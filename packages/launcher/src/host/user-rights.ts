export type Access = 'read' | 'write' | 'run';

export type UserRights = (access: Access, path: string) => boolean;

const TESTS: Readonly<Record<Access, string>> = { read: '-r', write: '-w', run: '-x' };
const TIMEOUT_MS = 10_000;

/**
 * Asks the system what a user may do, so that groups and access control lists count. Returns undefined unless this process is
 * root and the user exists.
 */
export function rightsOf(user: string): UserRights | undefined {
  const { spawnSync } = require('node:child_process') as typeof import('node:child_process');
  const succeeds = (...argv: readonly string[]): boolean =>
    spawnSync('runuser', [`--user=${user}`, '--', ...argv], { stdio: 'ignore', timeout: TIMEOUT_MS }).status === 0;
  return succeeds('true') ? (access, path) => succeeds('test', TESTS[access], path) : undefined;
}
