import {
  CONSUL_SERVICE_NAME,
  SERF_HEALTH_CHECK_ID,
  type HealthCheck,
  type Node,
  type ServiceInstance,
} from '@tribune/model';
import type { LocalNode } from '@tribune/protocol';
import type { Command, RegisterCommand, Unindexed } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { checkRow, type LocalCheckRecord, type LocalServiceRecord } from '../local/local-records';
import type { SyncTokens } from './sync-tokens';
import { isSameCheck, isSameNode, isSameService, isSameTags } from './sameness';

type CheckRow = Unindexed<HealthCheck>;

/** The agent's node, with the name that it has in the catalog. */
export type OwnNode = LocalNode & { readonly node: StoredName };

/** The agent's part of the compared rows. */
export interface LocalSide {
  readonly node: OwnNode;
  readonly services: readonly LocalServiceRecord[];
  readonly checks: readonly LocalCheckRecord[];
  /** Checks whose output may differ for now, as it is synced later. */
  readonly isOutputDelayed: (checkId: string) => boolean;
  readonly tokens: SyncTokens;
}

/** A command and the access token with which it is sent. */
export interface CatalogWrite {
  readonly command: Command;
  readonly token: string;
}

/** The catalog's part of the same rows. */
export interface CatalogSide {
  readonly services: readonly ServiceInstance[];
  readonly checks: readonly HealthCheck[];
}

/** The registration of the node itself, if it is missing in the catalog or differs. */
export function planNode(local: OwnNode, known: Node | undefined): RegisterCommand | undefined {
  const node = nodeRow(local);
  if (known && isSameNode(known, node)) return undefined;
  return { type: 'register', node, skipNodeUpdate: false, checks: [] };
}

/** The writes after which the catalog is equal to the agent's state. They are independent of each other. */
export function planRows(local: LocalSide, catalog: CatalogSide): CatalogWrite[] {
  return [...registrations(local, catalog), ...removals(local, catalog)];
}

/** A service is sent with its outdated checks, as far as they have the same token. */
function registrations(local: LocalSide, catalog: CatalogSide): CatalogWrite[] {
  const registration = { type: 'register', node: nodeRow(local.node), skipNodeUpdate: true } as const;
  const known = new Map(catalog.services.map((service) => [service.id, service]));
  const writes = new Map<string, { token: string; service?: LocalServiceRecord['service']; checks: CheckRow[] }>();
  const keyOf = (serviceId: string, token: string): string => JSON.stringify([serviceId, token]);
  const stale = new Map<string, LocalServiceRecord['service']>();
  for (const record of local.services) {
    const { id, service } = record;
    const before = known.get(id);
    if (before && isSameService(before, service)) continue;
    const token = local.tokens.of(record);
    stale.set(id, service);
    writes.set(keyOf(id, token), { token, service, checks: [] });
  }
  for (const record of staleChecks(local, catalog)) {
    const { serviceId } = record;
    const token = local.tokens.of(record);
    const key = keyOf(serviceId, token);
    const write = writes.get(key) ?? { token, service: stale.get(serviceId), checks: [] };
    write.checks.push(withoutIndexes(checkRow(record, local.node.node)));
    writes.set(key, write);
  }
  return [...writes.values()].map(({ token, service, checks }) => ({
    token,
    command: { ...registration, ...(service && { service }), checks },
  }));
}

function staleChecks(local: LocalSide, catalog: CatalogSide): LocalCheckRecord[] {
  const known = new Map(catalog.checks.map((check) => [check.checkId, check]));
  return local.checks.filter((record) => {
    const before = known.get(record.id);
    return !before || !isSameCheck(before, checkRow(record, local.node.node), local.isOutputDelayed(record.id));
  });
}

/** Rows of this node in the catalog that the agent does not know; a service is removed with its checks. */
function removals(local: LocalSide, catalog: CatalogSide): CatalogWrite[] {
  const { node } = local.node;
  const services = new Set(local.services.map(({ id }) => id));
  const checks = new Set(local.checks.map(({ id }) => id));
  const goneServices = catalog.services.filter(
    ({ id, service }) => !services.has(id) && service !== CONSUL_SERVICE_NAME,
  );
  const gone = new Set(goneServices.map(({ id }) => id));
  const goneChecks = catalog.checks.filter(
    ({ checkId, serviceId }) => !checks.has(checkId) && checkId !== SERF_HEALTH_CHECK_ID && !gone.has(serviceId),
  );
  const commands = [
    ...goneServices.map(({ id }) => ({ type: 'deregister', node, serviceId: id }) as const),
    ...goneChecks.map(({ checkId }) => ({ type: 'deregister', node, checkId }) as const),
  ];
  return commands.map((command) => ({ command, token: local.tokens.agent }));
}

/** Tags that are set in the catalog (`enable_tag_override`), by service id, if they differ from the agent's. */
export function tagOverrides(
  services: readonly LocalServiceRecord[],
  catalog: readonly ServiceInstance[],
): ReadonlyMap<string, readonly string[] | null> {
  const overrides = new Map<string, readonly string[] | null>();
  const open = services.filter(({ service }) => service.enableTagOverride);
  if (open.length === 0) return overrides;
  const known = new Map(catalog.map((instance) => [instance.id, instance.tags]));
  for (const { id, service } of open) {
    const tags = known.get(id);
    if (tags !== undefined && !isSameTags(tags, service.tags)) overrides.set(id, tags);
  }
  return overrides;
}

const nodeRow = ({ id, node, address, datacenter, taggedAddresses, meta, locality }: OwnNode): Unindexed<Node> => ({
  id,
  node,
  address,
  datacenter,
  taggedAddresses,
  meta,
  ...(locality && { locality }),
});

function withoutIndexes({ createIndex: _created, modifyIndex: _modified, ...row }: HealthCheck): CheckRow {
  return row;
}
