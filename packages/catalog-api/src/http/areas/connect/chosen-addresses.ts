import { CHOSEN_ADDRESSES, partitionOfName, VIRTUAL_ADDRESS } from '@tribune/model';
import type { EntryWrite, EntryWrites, Requester } from '@tribune/replica';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { lowerCased, type StoredName } from '@tribune/tenancy';

/** Value of an entry of the kind {@link CHOSEN_ADDRESSES}, named as its service in lower case. */
interface Chosen {
  readonly addresses: readonly string[];
  /** The `createIndex` of the service's own virtual address. With another one it is a new service, and this a leftover. */
  readonly since: number;
}

/** The virtual addresses that somebody has chosen for a service. */
export function chosenAddresses(tables: ReadTables, service: StoredName): readonly string[] {
  const row = tables.entries.get(CHOSEN_ADDRESSES, lowerCased(service));
  return (row && validAddresses(tables, row)) ?? [];
}

function validAddresses(tables: ReadTables, { name, value }: EntryRow): readonly string[] | undefined {
  const { addresses, since } = JSON.parse(value) as Chosen;
  return tables.entries.get(VIRTUAL_ADDRESS, name)?.createIndex === since ? addresses : undefined;
}

type Step =
  | { readonly kind: 'done'; readonly found: boolean }
  /** `from`: the other service that loses addresses. */
  | { readonly kind: 'write'; readonly write: EntryWrite; readonly from?: StoredName };

export interface Assignment {
  /** Whether the service has a virtual address of its own. */
  readonly found: boolean;
  /** Other services that had some of the addresses. */
  readonly unassignedFrom: readonly StoredName[];
}

/**
 * Gives a service these addresses instead of those it had. Each step is one write that is only executed if nothing has changed
 * since it was planned, so an address never belongs to two services.
 */
export async function chooseAddresses(
  writes: EntryWrites,
  service: StoredName,
  addresses: readonly string[],
  by: Requester,
): Promise<Assignment> {
  const wanted = [...new Set(addresses)].sort();
  const unassignedFrom: StoredName[] = [];
  for (;;) {
    let step = undefined as Step | undefined;
    const plan = (tables: ReadTables): EntryWrite | undefined => {
      step = nextStep(tables, lowerCased(service), wanted);
      return step.kind === 'write' ? step.write : undefined;
    };
    await writes.write(CHOSEN_ADDRESSES, plan, by, [CHOSEN_ADDRESSES, VIRTUAL_ADDRESS]);
    if (step!.kind === 'done') return { found: step!.found, unassignedFrom };
    if (step!.from !== undefined) unassignedFrom.push(step!.from);
  }
}

function nextStep(tables: ReadTables, service: StoredName, wanted: readonly string[]): Step {
  const own = tables.entries.get(VIRTUAL_ADDRESS, service);
  if (!own) return { kind: 'done', found: false };
  for (const row of tables.entries.ofKind(CHOSEN_ADDRESSES)) {
    // Each partition is a network of its own, such as a Kubernetes cluster.
    if (row.name === service || partitionOfName(row.name) !== partitionOfName(service)) continue;
    const addresses = validAddresses(tables, row);
    if (!addresses) return { kind: 'write', write: { name: row.name } };
    const kept = addresses.filter((address) => !wanted.includes(address));
    if (kept.length < addresses.length) {
      const { since } = JSON.parse(row.value) as Chosen;
      return { kind: 'write', write: entryOf(row.name, { addresses: kept, since }), from: row.name };
    }
  }
  if (chosenAddresses(tables, service).join() === wanted.join()) return { kind: 'done', found: true };
  return { kind: 'write', write: entryOf(service, { addresses: wanted, since: own.createIndex }) };
}

const entryOf = (name: StoredName, chosen: Chosen): EntryWrite => ({ name, value: JSON.stringify(chosen) });
