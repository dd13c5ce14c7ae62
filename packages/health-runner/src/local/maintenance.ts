import { maintenanceCheck } from '@tribune/model';
import type { AgentOutcome } from '@tribune/protocol';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import type { AgentStore } from '../persistence/agent-store';
import type { CheckRegistry, FixedCheck } from './check-registry';
import type { LocalState } from './local-state';
import { DONE, notFound, unknownService } from './outcomes';

export interface MaintenanceCollaborators {
  readonly local: LocalState;
  readonly registry: CheckRegistry;
  readonly store: AgentStore;
}

interface MaintenanceRequest {
  readonly reason: string;
  readonly token: string;
}

const asFixed = ({ checkId: id, ...texts }: ReturnType<typeof maintenanceCheck>) => ({ id, ...texts });

/**
 * Maintenance mode is a separate critical check that removes the node or service from answers, also after a restart.
 */
export class Maintenance {
  constructor(private readonly collaborators: MaintenanceCollaborators) {}

  async node(enable: boolean, { reason, token }: MaintenanceRequest): Promise<AgentOutcome> {
    await this.set(enable, {
      ...asFixed(maintenanceCheck(NO_NAME, reason)),
      serviceId: NO_NAME,
      serviceName: NO_NAME,
      serviceTags: null,
      token,
    });
    return DONE;
  }

  async service(serviceId: StoredName, enable: boolean, { reason, token }: MaintenanceRequest): Promise<AgentOutcome> {
    const record = this.collaborators.local.service(serviceId);
    if (!record) return notFound(unknownService(serviceId));
    await this.set(enable, {
      ...asFixed(maintenanceCheck(serviceId, reason)),
      serviceId,
      serviceName: record.service.service,
      serviceTags: record.service.tags,
      token: token || record.token,
    });
    return DONE;
  }

  /** Enabling it twice keeps the first reason, as in Consul. */
  private async set(enable: boolean, record: FixedCheck): Promise<void> {
    const { local, registry, store } = this.collaborators;
    if (!enable) return registry.remove(record.id);
    if (local.check(record.id)) return;
    registry.addFixed(record);
    const { name, notes, serviceId, type, token } = record;
    await store.checks.put(record.id, { name, notes, serviceId, type, token });
  }
}
