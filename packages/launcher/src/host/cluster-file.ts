import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CLUSTER_ID_FILE, clusterIdIn } from '@tribune/model';
import { replacePrivateFile } from '@tribune/platform';

/** Returns the ID of the cluster that a client agent has settled on. Without a readable file, the agent chooses again. */
export function savedCluster(dataPath: string): string | undefined {
  try {
    return dataPath === '' ? undefined : clusterIdIn(readFileSync(join(dataPath, CLUSTER_ID_FILE), 'utf8'));
  } catch {
    return undefined;
  }
}

export function saveCluster(dataPath: string, id: string): void {
  if (dataPath !== '') replacePrivateFile(join(dataPath, CLUSTER_ID_FILE), `${id}\n`);
}
