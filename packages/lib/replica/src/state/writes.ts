import type { Origin, StateApi } from '@tribune/protocol';
import { encodeCommand, outcomeOf, type Command, type Outcome } from '@tribune/state-store';
import { LeaderHold } from './leader-hold';
import { proposalError, StateError } from './state-error';

/** Consul's servers add this prefix to errors of the state machine. */
const REFUSAL_PREFIXES: Partial<Record<Command['type'], string>> = {
  kv: 'raft apply failed: ',
  'entry-set': 'raft apply failed: ',
  'session-create': 'apply failed: ',
  'session-destroy': 'apply failed: ',
};

export type AppliedOutcome = Exclude<Outcome, { kind: 'error' }>;

export interface Committed {
  readonly revision: number;
  readonly outcome: AppliedOutcome;
}

/** On whose behalf something is written: a `Caller`, or a server. The history shows it. */
export interface Requester {
  /** The secret of the access token; '' for the anonymous one. */
  readonly token: string;
  readonly origin: Origin;
  /** This is set when a write has changed something. A later failure of the request must not say that it was not executed. */
  hasWritten?: boolean;
}

/** All writes of the state. A command is proposed again only if it was certainly not applied. */
export class Writes {
  constructor(
    private readonly state: StateApi,
    private readonly hold: LeaderHold,
  ) {}

  /** Throws a {@link StateError} unless the command was applied. The servers check what the token may do. */
  async commit(command: Command, by: Requester): Promise<Committed> {
    const bytes = encodeCommand(command);
    const result = await this.hold.answer(() => this.state.propose(bytes, by.token, by.origin));
    if (result.kind !== 'applied') throw proposalError(result);
    const outcome = outcomeOf(result);
    if (outcome.kind === 'error')
      throw new StateError({ code: 'REFUSED' }, (REFUSAL_PREFIXES[command.type] ?? '') + outcome.message);
    if (succeeded(outcome)) by.hasWritten = true;
    return { revision: result.revision, outcome };
  }

  async propose(command: Command, by: Requester): Promise<AppliedOutcome> {
    return (await this.commit(command, by)).outcome;
  }

  /** For commands that only succeed or fail: the `true` or `false` of KV writes and registrations. */
  async ask(command: Command, by: Requester): Promise<boolean> {
    return succeeded((await this.commit(command, by)).outcome);
  }
}

/** False if a condition was not met: check-and-set, or a lock that another session holds. */
export const succeeded = (outcome: AppliedOutcome): boolean => outcome.kind !== 'done' || outcome.ok;
