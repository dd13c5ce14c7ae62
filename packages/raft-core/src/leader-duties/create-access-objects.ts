import { initialEntries, serverSecret, serverTokenCommand } from '@tribune/acl';
import type { Random } from '@tribune/platform';
import type { DutyCollaborators } from './duty';
import { RetriedDuty } from './retried-duty';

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
    if (isOver()) return undefined;
    // They enter the log together, so that no bootstrap comes between the servers' secret and the initial management token.
    const results = await Promise.all(missing.map((command) => propose(command, 'first start with access control')));
    for (const result of results) if (result.kind !== 'applied') return result.reason;
    return undefined;
  }
}
