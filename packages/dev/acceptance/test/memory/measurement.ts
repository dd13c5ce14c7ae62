import { readdirSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { basename, join } from 'node:path';
import { json } from 'node:stream/consumers';

/** What one process holds after a full collection. */
export interface Measurement {
  /** The heap without compiled code, which depends on what V8 has optimised. */
  readonly heapBytes: number;
  /** The number of instances of each class. */
  readonly instances: ReadonlyMap<string, number>;
  /** The number of visitors whose name is in any string. */
  readonly names: number;
  readonly nativeBytes: number;
  readonly descriptors: number;
}

type Heap = Pick<Measurement, 'heapBytes' | 'instances' | 'names'>;

const UNCOUNTED = new Set(['code', 'object shape', 'hidden', 'synthetic', 'native']);
/** Code that runs for the first time creates hundreds of these, so only their bytes count. */
const PLAIN = /^(Object$|Array$|system )/;

function heapIn(file: string): Heap {
  const { snapshot, nodes, strings } = JSON.parse(readFileSync(file, 'utf8'));
  const fields: readonly string[] = snapshot.meta.node_fields;
  const [typeAt, nameAt, sizeAt] = ['type', 'name', 'self_size'].map((field) => fields.indexOf(field));
  const instances = new Map<string, number>();
  let heapBytes = 0;
  for (let node = 0; node < nodes.length; node += fields.length) {
    const type: string = snapshot.meta.node_types[0][nodes[node + typeAt!]];
    if (UNCOUNTED.has(type)) continue;
    const name: string = strings[nodes[node + nameAt!]];
    if (type === 'object' && !PLAIN.test(name)) instances.set(name, (instances.get(name) ?? 0) + 1);
    heapBytes += nodes[node + sizeAt!];
  }
  return { heapBytes, instances, names: new Set(strings.join().match(/visitor-\d+/g)).size };
}

/** Measures every process whose probe listens in this directory, and leaves the heap snapshots there. */
export async function measureAll(directory: string, label: string): Promise<ReadonlyMap<string, Measurement>> {
  const measurements = new Map<string, Measurement>();
  for (const file of readdirSync(directory).filter((name) => name.endsWith('.sock'))) {
    const name = basename(file, '.sock');
    const snapshot = join(directory, `${name}.${label}.heapsnapshot`);
    const probe = connect(join(directory, file));
    probe.write(snapshot);
    measurements.set(name, { ...((await json(probe)) as Omit<Measurement, keyof Heap>), ...heapIn(snapshot) });
  }
  return measurements;
}

/** Without a snapshot, the heap includes compiled code. */
export type Totals = Pick<Measurement, 'heapBytes' | 'nativeBytes'>;

/** Measures the same processes much faster, but without telling what they hold. */
export async function totalsOfAll(directory: string): Promise<ReadonlyMap<string, Totals>> {
  const totalsOf = async (file: string): Promise<readonly [string, Totals]> => {
    const probe = connect(join(directory, file));
    probe.write('-');
    return [basename(file, '.sock'), (await json(probe)) as Totals];
  };
  const sockets = readdirSync(directory).filter((name) => name.endsWith('.sock'));
  return new Map(await Promise.all(sockets.map(totalsOf)));
}
