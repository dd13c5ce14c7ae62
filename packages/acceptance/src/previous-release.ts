import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { binaryOf, type HttpClient, ROOT, TRIBUNE } from '@tribune/testkit';

/** `TRIBUNE_PREVIOUS`: a checkout of the previous release, for `test/upgrade`. */
export const PREVIOUS = binaryOf(process.env.TRIBUNE_PREVIOUS ?? ROOT);

/** The first release has no configuration entries, prepared queries, leases or access control. Its servers stop at such a command. */
export const isFirstRelease = !existsSync(resolve(PREVIOUS, '../../../config-entry'));

/** The third release has rules for keys. It differs from this build only in that it stores no cluster level. */
export const hasKeyRules = existsSync(resolve(PREVIOUS, '../../../config-entry/src/kinds/key-rules.ts'));

/** Builds that can follow Consul's leader already use all commands of this build, so their upgrade holds none back. */
export const hasNewCommands = existsSync(resolve(PREVIOUS, '../../../consul-data/src/follower'));

function levelOfBuild(program: string): string | undefined {
  const source = resolve(program, '../../../model/src/cluster-level.ts');
  return existsSync(source) ? /^export const LEVEL = (\d+);$/m.exec(readFileSync(source, 'utf8'))?.[1] : undefined;
}

/** This is 0 for a release from before the levels had numbers. */
export const PREVIOUS_LEVEL = Number(levelOfBuild(PREVIOUS) ?? 0);

/** An upgrade from a release with the level of this build does not raise the cluster level. */
export const hasCurrentLevel = levelOfBuild(PREVIOUS) === levelOfBuild(TRIBUNE);

/** Namespaces and their quotas came with 0.2.0. */
export const hasQuotas = existsSync(resolve(PREVIOUS, '../../src/commands/tenancy/quota.ts'));

/**
 * The first format of level 6 is from between 0.2.0 and 0.3.0, and counts bytes and derives addresses as neither does. Its data must
 * open, but its responses were never released.
 */
export const hasInterimRules =
  levelOfBuild(PREVIOUS) === '6' && !existsSync(resolve(PREVIOUS, '../../../replica/src/stored'));

/** `tribune apply` came with 0.3.0. */
export const hasDirectories = existsSync(resolve(PREVIOUS, '../../src/commands/directory/apply.ts'));

/** The command line of 0.4.0 leaves records out of an import, and gives each export a random ID. */
export const reservesRecords =
  existsSync(resolve(PREVIOUS, '../../../model/src/directory-record.ts')) &&
  !existsSync(resolve(PREVIOUS, '../../../model/src/record-seal.ts'));

let asked = 0;

/**
 * Whether the servers have begun with what one of the previous release would not apply as they do: prepared queries after the
 * first release, and after the second one names of configuration entries without letter case.
 */
export async function usesNewCommands(http: HttpClient): Promise<boolean> {
  const name = `new${++asked}`;
  if (hasKeyRules) {
    const { text } = await http.send('GET', '/metrics');
    return Number(/^tribune_raft_core_cluster_level (\d+)$/m.exec(text)![1]) > 3;
  }
  if (isFirstRelease) {
    const query = JSON.stringify({ Name: name, Service: { Service: 'web' } });
    const { status, text } = await http.send('POST', '/v1/query', query);
    if (status !== 200) expect(text).toContain('all servers have been upgraded');
    return status === 200;
  }
  for (const Name of [name, name.toUpperCase()]) await http.put('/v1/config', { Kind: 'service-defaults', Name });
  const entries = await http.json<{ Name: string }[]>('/v1/config/service-defaults');
  return entries.filter((entry) => entry.Name.toLowerCase() === name).length === 1;
}
