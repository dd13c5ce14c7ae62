import { initialEntries, serverSecret, serverTokenCommand } from '@tribune/acl';
import { INITIAL_MANAGEMENT_SETTING } from '@tribune/model';
import type { Random } from '@tribune/platform';
import type { Command } from '@tribune/state-store';
import type { DutyCollaborators } from './duty';
import { RetriedDuty } from './retried-duty';

const isRecord = (command: Command): boolean =>
  command.type === 'setting' && command.name === INITIAL_MANAGEMENT_SETTING;

/** With access control, a datacenter needs a token for its servers, the anonymous token and the built-in policies. */
export class CreateAccessObjects extends RetriedDuty {
  readonly name = 'create-access-objects';

  constructor(
    /** `acl.tokens.initial_management`; '' for none. */
    private readonly managementSecret: string,
    private readonly collaborators: DutyCollaborators & {
      readonly random: Random;
      /** Its tokens come from the primary datacenter. */
      readonly isSecondary: boolean;
    },
  ) {
    super(collaborators);
  }

  protected async attempt(isOver: () => boolean): Promise<string | undefined> {
    const { view, clock, random, propose, isSecondary } = this.collaborators;
    const { managementSecret } = this;
    const config = { managementSecret, managementAccessor: random.uuid(), nowMs: clock.wallMs(), isSecondary };
    const missing = [
      ...(serverSecret(view.tables) === undefined ? [serverTokenCommand(random.uuid())] : []),
      ...initialEntries(config, view.tables),
    ];
    // The objects are proposed together, so that no bootstrap comes between the servers' secret and the initial management token.
    // The record waits for them: a setting can overtake an entry, and a secret that is recorded as used never gets a token.
    for (const commands of [missing.filter((command) => !isRecord(command)), missing.filter(isRecord)]) {
      if (isOver()) return undefined;
      const results = await Promise.all(commands.map((command) => propose(command, 'first start with access control')));
      for (const result of results) if (result.kind !== 'applied') return result.reason;
    }
    return undefined;
  }
}
