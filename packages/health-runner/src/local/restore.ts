import { messageOf, type Logger } from '@tribune/platform';
import type { CheckDefinition, ServiceDefinition } from '@tribune/model';
import type { AgentOutcome } from '@tribune/protocol';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import type { AgentStore, StoredCheck } from '../persistence/agent-store';
import type { CheckRegistry } from './check-registry';
import type { LocalState } from './local-state';
import type { Registrar } from './registrar';

export interface RestoreCollaborators {
  readonly local: LocalState;
  readonly registrar: Registrar;
  readonly registry: CheckRegistry;
  readonly store: AgentStore;
  readonly logger: Logger;
}

/** Registers the definitions of configuration files. Invalid ones are reported and skipped. */
export async function loadDefinitions(
  { registrar, logger }: RestoreCollaborators,
  services: readonly ServiceDefinition[],
  checks: readonly CheckDefinition[],
): Promise<readonly string[]> {
  const problems: string[] = [];
  const note = (id: string, outcome: AgentOutcome): void => {
    if (outcome.ok) return;
    problems.push(outcome.reason);
    logger.error('definition refused', { id, reason: outcome.reason });
  };
  for (const definition of services) {
    note(
      definition.service.id,
      await registrar.registerService(definition, { fromFile: true, replaceExistingChecks: false }),
    );
  }
  for (const check of checks)
    note(check.checkId || check.name, await registrar.registerCheck(check, { fromFile: true, isPartOfService: false }));
  return problems;
}

/** Restores registrations of the API from before a restart; those that a file defines are dropped. */
export async function restoreStored(collaborators: RestoreCollaborators): Promise<void> {
  const { local, store } = collaborators;
  for (const [id, { service, token, sidecarOf }] of await store.services.load()) {
    if (local.service(id)?.fromFile) await store.services.remove(id);
    else local.putService({ id, service, token, fromFile: false, sidecarOf });
  }
  for (const [id, stored] of await store.checks.load()) {
    const isOrphan = stored.serviceId !== '' && !local.service(stored.serviceId);
    if (isOrphan || local.check(id)?.fromFile) await store.checks.remove(id);
    else await restoreCheck(collaborators, id, stored);
  }
}

async function restoreCheck(collaborators: RestoreCollaborators, id: StoredName, stored: StoredCheck): Promise<void> {
  const { local, registry, registrar, logger } = collaborators;
  try {
    if (stored.definition) {
      const outcome = await registrar.registerCheck(stored.definition, {
        fromFile: false,
        isPartOfService: stored.isPartOfService ?? false,
      });
      if (!outcome.ok) logger.error('stored check refused', { id, reason: outcome.reason });
      return;
    }
    const service = local.service(stored.serviceId)?.service;
    const { name, notes, serviceId, type, token = '' } = stored;
    registry.addFixed({
      id,
      name,
      notes,
      serviceId,
      type,
      token,
      serviceName: service?.service ?? NO_NAME,
      serviceTags: service?.tags ?? null,
    });
  } catch (thrown) {
    // The content of a file may be invalid.
    logger.error('stored check skipped', { id, error: messageOf(thrown) });
  }
}
