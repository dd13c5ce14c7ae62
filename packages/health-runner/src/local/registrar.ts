import { isIP } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import {
  embeddedCheckIds,
  proxyDestinationId,
  sidecarIdOf,
  type CheckDefinition,
  type ServiceAddress,
  type ServiceDefinition,
} from '@tribune/model';
import type { AgentOutcome } from '@tribune/protocol';
import { localName, unscoped, type StoredName } from '@tribune/tenancy';
import { connects } from '../checks/probe-of';
import type { AgentStore } from '../persistence/agent-store';
import { isSame, type CheckOrigin, type CheckRegistry } from './check-registry';
import { examineCheck, examineService, type DefinitionRules } from './examination';
import type { LocalServiceRecord } from './local-records';
import type { LocalState } from './local-state';
import { DONE, notFound, unknownCheck, unknownService } from './outcomes';

export interface RegistrarCollaborators {
  readonly local: LocalState;
  readonly registry: CheckRegistry;
  readonly store: AgentStore;
}

export interface ServiceOrigin {
  readonly fromFile: boolean;
  readonly replaceExistingChecks: boolean;
}

/** Registers services with their checks and sidecars, and single checks: validation, defaults and storage. */
export class Registrar {
  private defined = { services: new Set<string>(), checks: new Set<string>() };
  /** The last definitions of files. */
  private readonly definitions = new Map<string, ServiceDefinition>();

  constructor(
    private readonly options: DefinitionRules,
    private readonly collaborators: RegistrarCollaborators,
  ) {}

  /** Ids of definitions in files, since the last call. */
  takeDefined(): { readonly services: ReadonlySet<string>; readonly checks: ReadonlySet<string> } {
    const taken = this.defined;
    this.defined = { services: new Set(), checks: new Set() };
    return taken;
  }

  async registerService(definition: ServiceDefinition, origin: ServiceOrigin): Promise<AgentOutcome> {
    const { local } = this.collaborators;
    const { refusal, sidecar } = examineService(definition, origin.fromFile, () => local.services(), this.options);
    if (refusal) return refusal;
    const isNew = this.isNew(definition, origin);
    if (isNew) local.noteRegistration(definition.service.id);
    await this.addService(definition, '', origin);
    if (!sidecar) return DONE;
    // A sync can run while the service is stored, and would have used up an earlier note.
    if (isNew) local.noteRegistration(sidecar.service.id);
    await this.addService({ ...sidecar, isGuarded: definition.isGuarded }, definition.service.id, origin);
    return DONE;
  }

  /** A reload reads all files again: a definition that has not changed is no new registration. */
  private isNew(definition: ServiceDefinition, { fromFile }: ServiceOrigin): boolean {
    if (!fromFile) return true;
    const { id } = definition.service;
    const before = this.definitions.get(id);
    this.definitions.set(id, definition);
    return !isDeepStrictEqual(before, definition);
  }

  async registerCheck(given: CheckDefinition, { fromFile, isPartOfService }: CheckOrigin): Promise<AgentOutcome> {
    const { local, registry } = this.collaborators;
    const definition = this.guardedIf(given.isGuarded, { ...given, checkId: given.checkId || unscoped(given.name) });
    const refusal = examineCheck(definition, fromFile, (id) => local.service(id) !== undefined, this.options);
    if (refusal) return refusal;
    registry.add(definition, { fromFile, isPartOfService });
    await this.storeCheck(definition, { fromFile, isPartOfService });
    return DONE;
  }

  /** Removes the service, its checks and its sidecar. */
  async deregisterService(id: StoredName): Promise<AgentOutcome> {
    const { local } = this.collaborators;
    if (!local.service(id)) return notFound(unknownService(id));
    await this.removeService(id);
    if (local.service(sidecarIdOf(id))?.sidecarOf === id) await this.removeService(sidecarIdOf(id));
    return DONE;
  }

  async deregisterCheck(id: StoredName): Promise<AgentOutcome> {
    if (!this.collaborators.local.check(id)) return notFound(unknownCheck(id));
    await this.collaborators.registry.remove(id);
    return DONE;
  }

  private async addService(definition: ServiceDefinition, sidecarOf: string, origin: ServiceOrigin): Promise<void> {
    const { local, registry, store } = this.collaborators;
    const { fromFile } = origin;
    const { token } = definition;
    const service = withTaggedAddresses(definition.service);
    const record: LocalServiceRecord = { id: service.id, service, token, fromFile, sidecarOf };
    const checks = namedChecks({ ...definition, service }).map((check) => this.guardedIf(definition.isGuarded, check));
    const before = local.checksOf(service.id);
    local.putService(record);
    this.rerouteChecks(record);
    if (fromFile) this.defined.services.add(service.id);
    const source = { fromFile, isPartOfService: true };
    for (const check of checks) registry.add(check, source);
    if (origin.replaceExistingChecks) {
      const kept = new Set(checks.map(({ checkId }) => checkId));
      const gone = before.filter(({ id, type }) => !kept.has(id) && type !== 'maintenance');
      await Promise.all(gone.map(({ id }) => registry.remove(id)));
    }
    // Definitions from files are not stored; a stored one with the same id is removed.
    await (fromFile
      ? store.services.remove(service.id)
      : store.services.put(service.id, { service, token, sidecarOf }));
    await Promise.all(checks.map((check) => this.storeCheck(check, source)));
  }

  /** A check that already runs without the guard continues so, because registrars repeat their registrations. */
  private guardedIf(isRemote: boolean | undefined, { isGuarded: _given, ...check }: CheckDefinition): CheckDefinition {
    if (!isRemote || !connects(check)) return check;
    const before = this.collaborators.local.check(check.checkId)?.definition;
    const continues = before && !before.isGuarded && isSame(before, { ...check, token: before.token });
    return continues ? check : { ...check, isGuarded: true };
  }

  private async storeCheck(definition: CheckDefinition, { fromFile, isPartOfService }: CheckOrigin): Promise<void> {
    const { checks } = this.collaborators.store;
    if (fromFile) this.defined.checks.add(definition.checkId);
    const { checkId, name, notes, serviceId } = definition;
    const token = this.collaborators.local.check(checkId)?.token;
    await (fromFile
      ? checks.remove(checkId)
      : checks.put(checkId, { definition, name, notes, serviceId, type: '', isPartOfService, token }));
    await this.collaborators.registry.storeDeadline(checkId);
  }

  /** Of the service behind a proxy. */
  private rerouteChecks({ service }: LocalServiceRecord): void {
    if (service.kind === 'connect-proxy') this.collaborators.registry.reroute(proxyDestinationId(service));
  }

  private async removeService(id: StoredName): Promise<void> {
    const { local, registry, store } = this.collaborators;
    const checks = local.checksOf(id);
    const record = local.service(id);
    this.definitions.delete(id);
    local.removeService(id);
    if (record) this.rerouteChecks(record);
    await Promise.all([store.services.remove(id), ...checks.map((check) => registry.remove(check.id))]);
  }
}

/** Adds the default ids and names of a service's checks. */
function namedChecks({ service, checks }: ServiceDefinition): CheckDefinition[] {
  const ids = embeddedCheckIds(service.id, checks);
  return checks.map((check, i) => ({
    ...check,
    checkId: ids[i]!,
    name: check.name || `Service '${localName(service.service)}' check`,
    serviceId: service.id,
  }));
}

type Service = ServiceDefinition['service'];

/** An IP address of the service is also its tagged address for that family, unless one was given. */
function withTaggedAddresses(service: Service): Service {
  const family = isIP(service.address);
  if (family === 0) return service;
  const own: ServiceAddress = { address: service.address, port: service.port };
  const derived = { [`lan_ipv${family}`]: own, [`wan_ipv${family}`]: own };
  return { ...service, taggedAddresses: { ...derived, ...service.taggedAddresses } };
}
