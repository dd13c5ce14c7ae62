import type { Session } from '@tribune/model';
import { qualify, type StoredName, type Tenant } from '@tribune/tenancy';
import { nameKey, SEPARATOR } from './order';
import { RowTree } from './row-tree';
import type { ReadTable, Table } from './table';
import { TenantIndex } from './tenant-index';

/** Sessions by id, by node, and by each check that they depend on. */
export interface ReadSessions extends ReadTable<Session> {
  get(id: string): Session | undefined;
  onNode(node: StoredName): Session[];
  dependingOn(node: StoredName, checkId: StoredName): Session[];
}

export class SessionTable implements ReadSessions, Table<Session> {
  constructor(
    private readonly byId = new RowTree<Session>(),
    private readonly byNode = new RowTree<Session>(),
    private readonly byCheck = new RowTree<Session>(),
    private readonly byTenant = new TenantIndex(byId),
  ) {}

  get size(): number {
    return this.byId.size;
  }

  get(id: string): Session | undefined {
    return this.byId.get(nameKey(id));
  }

  find(like: Session): Session | undefined {
    return this.get(like.id);
  }

  onNode(node: StoredName): Session[] {
    return this.byNode.collect(nameKey(node) + SEPARATOR);
  }

  dependingOn(node: StoredName, checkId: StoredName): Session[] {
    return this.byCheck.collect(nameKey(node) + SEPARATOR + nameKey(checkId) + SEPARATOR);
  }

  rows(): IterableIterator<Session> {
    return this.byId.rows();
  }

  rowsOf(scope: Tenant): IterableIterator<Session> {
    return this.byTenant.rows(scope);
  }

  put(row: Session): Session | undefined {
    const before = this.remove(row);
    const id = nameKey(row.id);
    const node = nameKey(row.node) + SEPARATOR;
    this.byTenant.set(qualifierOf(row), id, row);
    this.byId.set(id, row);
    this.byNode.set(node + id, row);
    for (const check of sessionChecks(row)) this.byCheck.set(node + nameKey(check) + SEPARATOR + id, row);
    return before;
  }

  remove(like: Session): Session | undefined {
    const id = nameKey(like.id);
    const before = this.byId.get(id);
    if (!before) return undefined;
    const node = nameKey(before.node) + SEPARATOR;
    this.byId.delete(id);
    this.byTenant.delete(qualifierOf(before), id);
    this.byNode.delete(node + id);
    for (const check of sessionChecks(before)) this.byCheck.delete(node + nameKey(check) + SEPARATOR + id);
    return before;
  }

  clone(): SessionTable {
    const byId = this.byId.clone();
    return new SessionTable(byId, this.byNode.clone(), this.byCheck.clone(), this.byTenant.clone(byId));
  }
}

const qualifierOf = ({ tenant }: Session): string => (tenant ? qualify(tenant, '') : '');

/** Ids of the checks, all on the session's node, that the session depends on. */
export function sessionChecks(session: Pick<Session, 'nodeChecks' | 'serviceChecks'>): StoredName[] {
  return [...(session.nodeChecks ?? []), ...(session.serviceChecks ?? []).map((check) => check.id)];
}
