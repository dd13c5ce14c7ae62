import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CLUSTER_ID_FILE, clusterIdIn } from '@tribune/model';
import { replacePrivateFile } from '@tribune/platform';

/** The clusters to which the agent would return, one on each line. */
const FORMER_FILE = 'former-cluster-ids';

/** Returns the ID of the cluster that a client agent has settled on, and then the former ones. Without any, the agent chooses again. */
export function savedClusters(dataPath: string): readonly string[] {
  const [own] = dataPath === '' ? [] : idsIn(join(dataPath, CLUSTER_ID_FILE));
  return own === undefined ? [] : [...new Set([own, ...idsIn(join(dataPath, FORMER_FILE))])];
}

export function saveClusters(dataPath: string, [own, ...former]: readonly string[]): void {
  if (dataPath === '') return;
  if (former.length > 0) replacePrivateFile(join(dataPath, FORMER_FILE), `${former.join('\n')}\n`);
  replacePrivateFile(join(dataPath, CLUSTER_ID_FILE), `${own}\n`);
  if (former.length === 0) rmSync(join(dataPath, FORMER_FILE), { force: true });
}

function idsIn(path: string): readonly string[] {
  try {
    return readFileSync(path, 'utf8')
      .split('\n')
      .flatMap((line) => clusterIdIn(line) ?? []);
  } catch {
    return [];
  }
}
