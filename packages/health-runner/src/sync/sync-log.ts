import { BoundedMap, type Logger } from '@tribune/platform';
import type { Command, RegisterCommand } from '@tribune/state-store';

/** With more refusals than this, their warnings are repeated. */
const REFUSALS_MAX = 4_096;

/** A new datacenter: its first leader is about to make the tokens that its servers know from their configuration. */
export const NO_TOKENS = 'ACL system must be bootstrapped';

type Line = readonly [subject: string, fields: Readonly<Record<string, string>>];

/** Logs what anti-entropy does with Consul's messages, which operators search for. */
export class SyncLog {
  /** Reasons of refusals that are logged already, by command. */
  private readonly refusals = new BoundedMap<string, string>({ sizeMax: REFUSALS_MAX });

  constructor(
    private readonly logger: Logger,
    private readonly blocked: (object: string, action: string) => void = () => undefined,
  ) {}

  synced(command: Command): void {
    this.refusals.delete(keyOf(command));
    const word = command.type === 'deregister' ? 'Deregistered' : 'Synced';
    for (const [subject, fields] of linesOf(command)) this.logger.info(`${word} ${subject}`, fields);
  }

  /** Checks whose registration is refused, but which are not passing any more. */
  worsened({ checks }: RegisterCommand): void {
    for (const { checkId: check, status } of checks)
      this.logger.warn("Check written with the agent's token, as its own one is refused", { check, status });
  }

  /** Every retry repeats the refusal, but only a new reason is a warning. */
  postponed(command: Command, reason: string): void {
    const key = keyOf(command);
    const level = this.refusals.get(key) === reason ? 'debug' : 'warn';
    this.refusals.set(key, reason);
    for (const [subject, fields] of linesOf(command).slice(0, 1))
      this.logger[level](`${refusalOf(command, subject)} postponed`, { ...fields, reason });
  }

  /** The same refusal is repeated by every full sync, and a warning once. */
  refused(command: Command, reason: string): void {
    const key = keyOf(command);
    const known = this.refusals.get(key);
    const isEarly = known === undefined && reason.startsWith(NO_TOKENS);
    const level = isEarly || known === reason ? 'debug' : 'warn';
    this.refusals.set(key, isEarly ? NO_TOKENS : reason);
    for (const [subject, fields] of linesOf(command).slice(0, 1)) {
      this.logger[level](`${refusalOf(command, subject)} blocked by ACLs`, { ...fields, reason });
      this.blocked(
        subject === 'node info' ? 'node' : subject,
        `${command.type === 'deregister' ? 'de' : ''}registration`,
      );
    }
  }
}

function refusalOf(command: Command, subject: string): string {
  if (subject === 'node info') return 'Node info update';
  const name = subject === 'service' ? 'Service' : 'Check';
  return `${name} ${command.type === 'deregister' ? 'deregistration' : 'registration'}`;
}

function linesOf(command: Command): readonly Line[] {
  if (command.type === 'deregister') {
    if (command.serviceId) return [['service', { service: command.serviceId }]];
    return command.checkId ? [['check', { check: command.checkId }]] : [];
  }
  if (command.type !== 'register') return [];
  const checks = command.checks.map(({ checkId }): Line => ['check', { check: checkId }]);
  if (command.service) return [['service', { service: command.service.id }], ...checks];
  return checks.length > 0 ? checks : [['node info', {}]];
}

function keyOf(command: Command): string {
  return JSON.stringify([command.type, linesOf(command)[0]]);
}
