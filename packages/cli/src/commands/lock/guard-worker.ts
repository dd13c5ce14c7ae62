// Reads the IDs of processes from standard input, and ends them when the input closes. See `command-guard.ts`.
import { text } from 'node:stream/consumers';
import { KILL_GRACE_MS } from '@tribune/agent-client/locks/lock-timing';
import { ProcessTree } from '@tribune/platform/system';

const endCommand = (pid: string): Promise<unknown> => new ProcessTree(Number(pid)).end(KILL_GRACE_MS);

void text(process.stdin).then((pids) => Promise.all((pids.match(/\d+/g) ?? []).map(endCommand)));
