import type { Command, ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { LocalChange, LocalState } from '../local/local-state';

/**
 * What was removed from the agent and may still be in the catalog. Otherwise a comparison shows that; but rows that the agent's own
 * token may not read are not in its copy.
 */
export class RemovedRows {
  private services = new Set<StoredName>();
  private checks = new Set<StoredName>();

  constructor(private readonly local: LocalState) {}

  note(change: LocalChange): void {
    if (change.kind === 'service') {
      if (!this.local.service(change.id)) this.services.add(change.id);
      // A service is removed with its checks.
    } else if (
      change.kind === 'check' &&
      !this.local.check(change.id) &&
      (change.serviceId === '' || this.local.service(change.serviceId))
    )
      this.checks.add(change.id);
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
