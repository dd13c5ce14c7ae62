import { chmodSync, chownSync, readFileSync } from 'node:fs';
import type { AgentConfig } from '@tribune/config';
import type { Startable } from '@tribune/platform';

/** Gives the HTTP API's Unix sockets the owner and mode of `unix_sockets`, once they exist. */
export function withSocketRights({ http, https, unixSockets }: AgentConfig, server: Startable): Startable {
  const { user, groupId, mode } = unixSockets;
  const paths = [...http, ...https].flatMap((address) => ('path' in address ? [address.path] : []));
  return {
    async start() {
      await server.start();
      for (const path of paths) {
        if (mode !== undefined) chmodSync(path, mode);
        // -1 leaves an id as it is (chown(2)).
        if (user !== '' || groupId !== undefined) chownSync(path, userId(user), groupId ?? -1);
      }
    },
    stop: () => server.stop(),
  };
}

function userId(user: string): number {
  if (user === '') return -1;
  if (/^\d+$/.test(user)) return Number(user);
  const account = readFileSync('/etc/passwd', 'utf8')
    .split('\n')
    .map((line) => line.split(':'))
    .find(([name]) => name === user);
  if (!account) throw new Error(`unix_sockets.user: unknown user ${user}`);
  return Number(account[2]);
}
