import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

/** Returns the text of a file, or '' if it cannot be read. */
type ReadText = (path: string) => string;

interface CgroupVersion {
  /** Finds the group of this process in `/proc/self/cgroup`. */
  readonly membership: RegExp;
  /** Finds the group that is mounted, and its directory, in `/proc/self/mountinfo`. */
  readonly mount: RegExp;
  readonly usualDirectory: string;
  readonly limitFiles: readonly string[];
}

const VERSIONS: readonly CgroupVersion[] = [
  {
    membership: /^\d+:[^:]*\bmemory\b[^:]*:(.*)$/m,
    mount: /^(?:\S+ ){3}(\S+) (\S+) .* - cgroup \S+ \S*\bmemory\b/gm,
    usualDirectory: '/sys/fs/cgroup/memory',
    limitFiles: ['memory.limit_in_bytes'],
  },
  {
    membership: /^0::(.*)$/m,
    mount: /^(?:\S+ ){3}(\S+) (\S+) .* - cgroup2 /gm,
    usualDirectory: '/sys/fs/cgroup',
    // The kernel throttles a process above `memory.high`.
    limitFiles: ['memory.max', 'memory.high'],
  },
];

/** In version 1, this line of `memory.stat` includes the parents that a container cannot see. */
const INHERITED_LIMIT = /^hierarchical_memory_limit (\d+)$/m;

/**
 * Returns the lowest memory limit of this process's cgroup and its parents, or `Infinity` without one. Node's
 * `constrainedMemory` takes a reservation for a limit, and ignores the parents.
 */
export function cgroupLimitBytes(read: ReadText = readText): number {
  const limits = VERSIONS.flatMap((version) =>
    directoriesOf(version, read).flatMap((directory) => [
      ...version.limitFiles.map((file) => Number(read(`${directory}/${file}`))),
      Number(INHERITED_LIMIT.exec(read(`${directory}/memory.stat`))?.[1]),
    ]),
  );
  return Math.min(...limits.filter((bytes) => bytes > 0));
}

/** A container can have its own group mounted as the root, while its membership names the host's path. */
function directoriesOf({ membership, mount, usualDirectory }: CgroupVersion, read: ReadText): string[] {
  const group = membership.exec(read('/proc/self/cgroup'))?.[1];
  if (group === undefined) return [];
  const mounted = [...read('/proc/self/mountinfo').matchAll(mount)].flatMap(([, root, directory]) =>
    withParents(directory!, posix.relative(root!, group)),
  );
  return [...new Set([...mounted, ...withParents(usualDirectory, group)])];
}

function withParents(directory: string, group: string): string[] {
  const names = group.split('/').filter((name) => name !== '');
  if (names.includes('..')) return [];
  return [directory, ...names.map((_, at) => posix.join(directory, ...names.slice(0, at + 1)))];
}

function readText(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
