import { declareSize } from '@tribune/platform';
import type { ReadOptions } from '../structures/read-options';
import { askerOf, type Call } from './method';

/** An instance with its node and checks, as the HTTP API answers it. */
export interface InstanceJson {
  readonly Node: { readonly Node: string };
  readonly Service: { readonly ID: string };
}

export interface Where extends Pick<ReadOptions, 'Token' | 'AllowStale'> {
  readonly Datacenter: string;
}

/** Services that are asked for at the same time. */
const BATCH = declareSize({ name: 'consul-rpc.servicesAtOnce', default: 16, min: 1 });

/**
 * The instances of services, by their names. Agents of Consul summarize them for their web UI. `kinds`: `service`, and `connect` for the
 * proxies as well.
 */
export async function instancesOf(
  names: Iterable<string>,
  kinds: readonly ('service' | 'connect')[],
  { Datacenter: dc, AllowStale: stale, Token }: Where,
  call: Call,
  selection: { readonly filter?: string; readonly peer?: string } = {},
): Promise<ReadonlyMap<string, readonly InstanceJson[]>> {
  const asker = askerOf(call, { Token });
  const query = { dc, stale, ...selection };
  const ask = async (name: string): Promise<readonly [string, readonly InstanceJson[]]> => {
    const answers = await Promise.all(
      kinds.map((kind) => call.api.ask({ path: ['health', kind, name], query }, asker)),
    );
    const rows = answers.flatMap(({ json }) => json as readonly InstanceJson[]);
    // Those that speak for themselves in the mesh are in both answers.
    const once = new Map(rows.map((row) => [`${row.Node.Node}/${row.Service.ID}`, row]));
    return [name, [...once.values()]];
  };
  const wanted = [...new Set(names)];
  const found: (readonly [string, readonly InstanceJson[]])[] = [];
  for (const batch of BATCH.batches(wanted)) found.push(...(await Promise.all(batch.map(ask))));
  return new Map(found);
}
