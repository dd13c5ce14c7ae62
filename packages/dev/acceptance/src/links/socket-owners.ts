import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

/**
 * Reads the TCP sockets of these processes once, by inode (proc(5), /proc/net/tcp). The result gives the position in `pids` of the
 * owner of the socket from `port` to `peerPort`, or undefined when that socket is closed.
 */
export function socketOwners(
  pids: readonly (number | undefined)[],
): (port: number, peerPort: number) => number | undefined {
  const byLink = new Map(pids.flatMap((pid, at) => linksOf(pid).map((link) => [link, at] as const)));
  const byPorts = new Map<string, number>();
  const portOf = (address: string): number => parseInt(address.slice(-4), 16);
  for (const line of readFileSync('/proc/net/tcp', 'utf8').split('\n')) {
    const [, local = '', remote = '', , , , , , , inode] = line.trim().split(/\s+/);
    const owner = byLink.get(`socket:[${inode}]`);
    if (owner !== undefined) byPorts.set(`${portOf(local)}>${portOf(remote)}`, owner);
  }
  return (port, peerPort) => byPorts.get(`${port}>${peerPort}`);
}

/** A process can end, and close its files, at any time. */
function linksOf(pid: number | undefined): readonly string[] {
  if (pid === undefined) return [];
  return orNone(() => readdirSync(`/proc/${pid}/fd`)).flatMap((fd) =>
    orNone(() => [readlinkSync(`/proc/${pid}/fd/${fd}`)]),
  );
}

function orNone(read: () => string[]): string[] {
  try {
    return read();
  } catch {
    return [];
  }
}
