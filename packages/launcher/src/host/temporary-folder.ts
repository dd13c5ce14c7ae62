import { mkdtempSync, readdirSync, readFileSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';

const PREFIX = 'tribune-dev-';
/** Names the process that uses the folder, so that only abandoned folders are removed. */
const OWNER_FILE = 'owner';

/** Creates a folder for a development agent, and removes those of killed agents. */
export function makeTemporaryFolder(parent: string = tmpdir()): string {
  for (const name of namesIn(parent)) {
    const folder = join(parent, name);
    if (name.startsWith(PREFIX) && isAbandoned(folder)) remove(folder);
  }
  const path = mkdtempSync(join(parent, PREFIX));
  writeFileSync(join(path, OWNER_FILE), `${process.pid} ${processNamespace()}`);
  return path;
}

/** For Unix sockets: nobody else can enter it. The usual place has a short path, which sockets need; in containers it may be read-only. */
export function makeSocketFolder(dataPath: string): string {
  try {
    return makeTemporaryFolder();
  } catch {
    return makeTemporaryFolder(dataPath);
  }
}

/** Whether its process ran in this process namespace and has ended. In doubt the folder is kept. */
function isAbandoned(folder: string): boolean {
  try {
    const [pid, ...rest] = readFileSync(join(folder, OWNER_FILE), 'utf8').split(' ');
    return rest.join(' ') === processNamespace() && /^[1-9]\d*$/.test(pid!) && !runs(Number(pid));
  } catch {
    return false;
  }
}

function runs(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (thrown) {
    return (thrown as NodeJS.ErrnoException).code !== 'ESRCH';
  }
}

/** Identifies the process namespace: containers may share a folder. */
function processNamespace(): string {
  try {
    return `${hostname()} ${readlinkSync('/proc/self/ns/pid')}`;
  } catch {
    return hostname();
  }
}

function namesIn(parent: string): readonly string[] {
  try {
    return readdirSync(parent);
  } catch {
    return [];
  }
}

function remove(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {
    // It belongs to another user, or another agent is removing it.
  }
}
