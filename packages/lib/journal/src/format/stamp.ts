import type { Stamp } from '@tribune/protocol';
import { decodeStamp, stampCommand } from '@tribune/state-store';

const NO_COMMAND = new Uint8Array(0);

/** What the leader has added to a command; undefined for commands of earlier versions. */
export const readStamp = (bytes: Uint8Array): Stamp | undefined =>
  bytes.length === 0 ? undefined : decodeStamp(bytes);

export const writeStamp = (stamp: Stamp): Uint8Array => stampCommand(NO_COMMAND, stamp);
