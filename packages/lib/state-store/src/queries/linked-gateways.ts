import { CONSUL_SERVICE_NAME, referredName } from '@tribune/model';
import { DEFAULT_TENANT, lowerCased, qualify, qualifyLike, type StoredName } from '@tribune/tenancy';
import type { ReadTables } from '../tables/tables';
import type { Delta, EntryRow } from '../view/delta';

export const TERMINATING_GATEWAY = 'terminating-gateway';
export const SERVICE_DEFAULTS = 'service-defaults';
const WILDCARD = '*';

/** The terminating gateways through which the mesh reaches a service. */
export interface LinkedGateways {
  /** In lower case. */
  readonly names: readonly StoredName[];
  /** A gateway has `*`: the instances of the service, and its defaults, decide whether it is among them. */
  readonly hasWildcard: boolean;
}

const NONE: LinkedGateways = { names: [], hasWildcard: false };

export function linkedGateways(tables: ReadTables, service: StoredName): LinkedGateways {
  const gateways = possibleGateways(tables, service);
  if (gateways.length === 0) return NONE;
  const naming = gateways.filter((gateway) => servicesBehind(gateway).has(service.toLowerCase()));
  const hasWildcard = naming.length < gateways.length;
  const linked = hasWildcard && fitsWildcard(tables, service) ? gateways : naming;
  return { names: linked.map(({ name }) => lowerCased(name)), hasWildcard };
}

/** The entries of the gateways that name the service, or `*`. */
export const possibleGateways = ({ entries }: ReadTables, service: StoredName): readonly EntryRow[] =>
  entries.ofKind(TERMINATING_GATEWAY).filter((row) => mayLeadTo(row, service));

export function mayLeadTo(row: EntryRow, service: StoredName): boolean {
  if (row.kind !== TERMINATING_GATEWAY) return false;
  const services = servicesBehind(row);
  return services.has(service.toLowerCase()) || services.has(qualifyLike(service, WILDCARD));
}

export const isDefaultsOf = (row: EntryRow, service: string): boolean =>
  row.kind === SERVICE_DEFAULTS && row.name.toLowerCase() === service.toLowerCase();

/** Whether an entry fits before this change of it, or after it. */
export const changesEntry = (delta: Delta, fits: (row: EntryRow) => boolean): boolean =>
  delta.table === 'entries' && (fits(delta.row) || (delta.op === 'put' && !!delta.before && fits(delta.before)));

/** `*` stands for the services that do not speak for themselves in the mesh, and for destinations outside of the catalog. */
function fitsWildcard({ services, entries }: ReadTables, service: StoredName): boolean {
  if (service !== CONSUL_SERVICE_NAME && services.hasPlain(service)) return true;
  const defaults = entries.named(SERVICE_DEFAULTS, service);
  return defaults !== undefined && Boolean(membersOf(defaults.value)['Destination']);
}

/** Entries that are not valid here cannot be refused any more. */
export function namedServices(gateway: StoredName, value: string): readonly StoredName[] {
  const { Services: services, Partition: partition } = membersOf(value);
  if (!Array.isArray(services)) return [];
  return (services as readonly (LinkedService | null)[]).map((one) =>
    // Only entries that were written with tenants have a partition.
    partition
      ? referredName(gateway, String(one?.Name), { Namespace: typeof one?.Namespace === 'string' ? one.Namespace : '' })
      : qualify(DEFAULT_TENANT, String(one?.Name)),
  );
}

interface LinkedService {
  readonly Name?: unknown;
  readonly Namespace?: unknown;
}

function membersOf(value: string): Readonly<Record<string, unknown>> {
  try {
    return (JSON.parse(value) as Record<string, unknown> | null) ?? {};
  } catch {
    return {};
  }
}

/** Rows are replaced when they change, so each is parsed once. */
const parsed = new WeakMap<EntryRow, ReadonlySet<string>>();

/** The names in the entry of a gateway, in lower case. */
export function servicesBehind(gateway: EntryRow): ReadonlySet<string> {
  let names = parsed.get(gateway);
  if (!names)
    parsed.set(
      gateway,
      (names = new Set(namedServices(gateway.name, gateway.value).map((name) => name.toLowerCase()))),
    );
  return names;
}
