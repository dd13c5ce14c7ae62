import { serverSecret } from '@tribune/acl';
import { INVITATION } from '@tribune/model';
import { unavailable, type Origin, type StateApi } from '@tribune/protocol';
import {
  decodeOutcome,
  encodeCommand,
  latestEntryIndex,
  type Command,
  type EntryCommand,
  type ReadTables,
  type View,
} from '@tribune/state-store';

export interface WriteCollaborators {
  readonly view: View;
  readonly state: Pick<StateApi, 'propose'>;
}

/** Writes with the servers' own token. Resolves with false if the command's condition did not hold. */
export async function writeAsServer(
  { view, state }: WriteCollaborators,
  command: Command,
  origin: Origin,
): Promise<boolean> {
  const result = await state.propose(encodeCommand(command), serverSecret(view.tables) ?? '', origin);
  if (result.kind !== 'applied') throw unavailable(result.kind === 'noLeader' ? 'No cluster leader' : result.reason);
  const outcome = decodeOutcome(result.outcome);
  if (outcome.kind === 'error') throw new Error(outcome.message);
  return outcome.kind !== 'done' || outcome.ok;
}

/** Every claim of a name also writes its invitation, so this condition keeps two machines from getting the same name. */
export const whileNobodyJoins = (tables: ReadTables, entries: readonly EntryCommand[]): Command => ({
  ...{ type: 'batch', operations: [], entries },
  unchanged: { kinds: [INVITATION], since: latestEntryIndex(tables, [INVITATION]) },
});
