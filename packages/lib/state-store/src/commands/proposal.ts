import { CodedError, messageOf } from '@tribune/platform';
import { decodeCommand } from '../encoding/command-codec';
import { viewDeltas } from '../encoding/delta-codec';
import { stampLength } from '../encoding/stamp';
import type { Command } from './command';
import { problemOf, isKnownCommand, ROWS } from './command-shape';

/** A decoded proposal, or why no server may write it to the log. */
export type Proposal = { readonly command: Command } | { readonly problem: string };

/**
 * Validates a command before it enters the log. Every server applies the log, also after each restart: an unknown
 * command would stop all of them.
 */
export function readProposal(bytes: Uint8Array): Proposal {
  try {
    if (stampLength(bytes) > 0) return { problem: 'only the leader adds a stamp' };
    const command = decodeCommand(bytes);
    const type: unknown = command?.type;
    if (!isKnownCommand(type)) return { problem: `unknown command ${String(type)}` };
    const problem = problemOf(command) ?? (command.type === 'restore-chunk' ? rowsProblem(command.rows) : undefined);
    return problem === undefined ? { command } : { problem };
  } catch (error) {
    // Whatever the error is: every server would fail to apply these bytes in the same way.
    return { problem: error instanceof CodedError ? messageOf(error) : 'a field is missing or has a wrong type' };
  }
}

function rowsProblem(rows: Uint8Array): string | undefined {
  for (const { table, row } of viewDeltas(rows)) {
    const problem = ROWS[table](row, table);
    if (problem !== undefined) return problem;
  }
  return undefined;
}
