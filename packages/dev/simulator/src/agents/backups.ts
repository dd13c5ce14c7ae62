import type { Rollback } from './history';
import { TOKENS } from './settings';
import { SUBJECTS, writeNext } from './workloads/subjects';
import type { Workload } from './workloads/workload';

const PATH = '/snapshot';

/** Saves a snapshot through any agent, and changes every subject afterwards. Returns nothing if it could not be saved. */
export async function backUp(workload: Workload, undone: Rollback['undone']): Promise<Buffer | undefined> {
  const request = { path: PATH, token: TOKENS.operator, encoding: 'latin1' } as const;
  const { status, text } = await workload.clients.http(workload.anyAgent(), request);
  if (status !== 200) return undefined;
  for (const subject of SUBJECTS) {
    const version = await writeNext(workload, subject);
    if (version) undone.push(version);
  }
  return Buffer.from(text, 'latin1');
}

export const restoreOf = (body: Buffer) => ({ method: 'PUT', path: PATH, token: TOKENS.operator, body });

/** Restores a snapshot some time after it was saved, while the applications go on. */
export async function rollBack(workload: Workload, spanMs: number): Promise<void> {
  const rollback: Rollback = { fromMs: workload.nowMs, toMs: Infinity, isRebuild: false, undone: [] };
  const backup = await backUp(workload, rollback.undone);
  if (!backup) return;
  await workload.timeline.sleep(spanMs);
  workload.history.rollbacks.push(rollback);
  const { status } = await workload.clients.http(workload.anyAgent(), restoreOf(backup));
  if (status === 200) rollback.toMs = workload.nowMs;
}
