import { COMMAND_BYTES_MAX, COMMAND_TOO_LARGE, LARGE_COMMAND_BYTES_MAX, type ProposeResult } from '@tribune/protocol';
import type { Command } from '@tribune/state-store';
import { keyWritesOf, refused, type Write } from './write';

/** Judges a command above {@link COMMAND_BYTES_MAX}. Only the values of keys and the rows of a restore may make it so large. */
export function largeCommandRefusal({ bytes: { length }, command }: Write): ProposeResult | undefined {
  const refusal = (limit: number): ProposeResult =>
    refused(`${COMMAND_TOO_LARGE}: it has ${length} bytes, and the limit is ${limit}`, false);
  if (length > LARGE_COMMAND_BYTES_MAX) return refusal(LARGE_COMMAND_BYTES_MAX);
  return length - valueBytesOf(command) > COMMAND_BYTES_MAX ? refusal(COMMAND_BYTES_MAX) : undefined;
}

function valueBytesOf(command: Command): number {
  if (command.type === 'restore-chunk') return command.rows.length;
  return keyWritesOf(command).reduce((sum, write) => sum + ('value' in write ? write.value.length : 0), 0);
}
