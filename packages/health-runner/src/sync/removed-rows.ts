import { BoundedMap } from '@tribune/platform';
import type { Command, ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { LocalChange, LocalState, Registrant } from '../local/local-state';

const REMEMBERED_MAX = 4_096;

/**
 * What was removed from the agent and may still be in the catalog. Otherwise a comparison shows that; but rows that the agent's own
 * token may not read are not in its copy.
 */
export class RemovedRows {
  private services = new Set<StoredName>();
  private checks = new Set<StoredName>();
  private readonly registrants = {
    service: new BoundedMap<StoredName, Registrant>({ sizeMax: REMEMBERED_MAX }),
    check: new BoundedMap<StoredName, Registrant>({ sizeMax: REMEMBERED_MAX }),
  };

  constructor(private readonly local: LocalState) {}

  note(change: LocalChange, mayBeUnseen = true): void {
    if (change.kind === 'overrides' || !change.removed) return;
    // A service is removed with its checks.
    if (change.kind === 'check' && change.serviceId !== '' && !this.local.service(change.serviceId)) return;
    const { token, fromFile } = change.removed;
    this.registrants[change.kind].set(change.id, { token, fromFile });
    if (mayBeUnseen) (change.kind === 'service' ? this.services : this.checks).add(change.id);
  }

  /** Returns who had registered what this command deregisters. */
  registrantOf(command: Command): Registrant | undefined {
    if (command.type !== 'deregister') return undefined;
    if (command.serviceId) return this.registrants.service.get(command.serviceId);
    return command.checkId ? this.registrants.check.get(command.checkId) : undefined;
  }

  /** Makes the latest removals due again. */
  repeat(): void {
    for (const [id] of this.registrants.service) this.services.add(id);
    for (const [id] of this.registrants.check) this.checks.add(id);
  }

  /** Removes what is not in the copy, once: the caller sends the commands. */
  take(node: StoredName, { services, checks }: ReadTables): Command[] {
    const goneServices = [...this.services].filter((id) => !this.local.service(id) && !services.get(node, id));
    const goneChecks = [...this.checks].filter((id) => !this.local.check(id) && !checks.get(node, id));
    this.services = new Set();
    this.checks = new Set();
    return [
      ...goneServices.map((serviceId) => ({ type: 'deregister', node, serviceId }) as const),
      ...goneChecks.map((checkId) => ({ type: 'deregister', node, checkId }) as const),
    ];
  }

  /** The commands were not sent. */
  restore(commands: readonly Command[]): void {
    for (const command of commands) {
      if (command.type !== 'deregister') continue;
      if (command.serviceId !== undefined) this.services.add(command.serviceId);
      if (command.checkId !== undefined) this.checks.add(command.checkId);
    }
  }
}
