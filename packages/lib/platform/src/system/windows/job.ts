import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { closeHandle, kernel32 } from './api';
import { spawnAny } from './command-line';

const SET_QUOTA_AND_TERMINATE = 0x101;

/** Starts a program in a job object, so that its `kill` also ends its descendants, until it has ended and its output is closed. */
export function spawnInJob(program: string, args: readonly string[], options: SpawnOptions): ChildProcess {
  // The functions are looked up first, because what the child starts before it is assigned stays outside.
  const create = kernel32('intptr_t CreateJobObjectW(void *, void *)');
  const open = kernel32('intptr_t OpenProcess(uint32_t, int, uint32_t)');
  const assign = kernel32('int AssignProcessToJobObject(intptr_t, intptr_t)');
  const child = spawnAny(program, args, { ...options, detached: false });
  if (child.pid === undefined) return child;
  const [job, handle] = [create(null, null), open(SET_QUOTA_AND_TERMINATE, 0, child.pid)];
  let isInJob = assign(job, handle) !== 0;
  closeHandle(handle);
  const killAlone = child.kill.bind(child);
  child.kill = () => (isInJob ? kernel32('int TerminateJobObject(intptr_t, uint32_t)')(job, 1) !== 0 : killAlone());
  return child.once('close', () => {
    isInJob = false;
    closeHandle(job);
  });
}
