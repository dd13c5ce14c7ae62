import type { HealthCheck, KvEntry, Node, ServiceInstance, Session } from '@tribune/model';
import { DEFAULT_TENANT, localName, qualify } from '@tribune/tenancy';
import { sessionChecks } from '../tables/sessions';
import type { ReadTables } from '../tables/tables';

/** By the convention of Consul's clients, this key lists a semaphore's holders, beside the key that each contender has locked. */
const SEMAPHORE_RECORD = '.lock';

/** The rows that the present sessions hold, and those without which they would end. */
export class HeldRows {
  readonly nodes = new Set<Node>();
  readonly instances = new Set<ServiceInstance>();
  readonly checks = new Set<HealthCheck>();
  readonly keys = new Set<KvEntry>();

  constructor(private readonly tables: ReadTables) {
    for (const session of tables.sessions.rows()) {
      this.addDependencies(session);
      this.addKeys(session);
    }
  }

  has(row: object): boolean {
    return [this.keys, this.checks, this.instances, this.nodes].some((rows: ReadonlySet<object>) => rows.has(row));
  }

  private addDependencies(session: Session): void {
    const { nodes, services, checks } = this.tables;
    addTo(this.nodes, nodes.get(session.node));
    for (const id of sessionChecks(session)) {
      const check = checks.get(session.node, id);
      addTo(this.checks, check);
      if (check?.serviceId) addTo(this.instances, services.get(session.node, check.serviceId));
    }
  }

  private addKeys({ id, tenant }: Session): void {
    const { kv } = this.tables;
    for (const entry of kv.heldBy(id)) {
      const name = tenant ? localName(entry.key) : entry.key;
      const record = name.slice(0, name.lastIndexOf('/') + 1) + SEMAPHORE_RECORD;
      this.keys.add(entry);
      addTo(this.keys, kv.get(qualify(tenant ?? DEFAULT_TENANT, record)));
    }
  }
}

function addTo<Row>(rows: Set<Row>, row: Row | undefined): void {
  if (row) rows.add(row);
}
