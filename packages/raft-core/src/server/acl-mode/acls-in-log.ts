import { SERVER_TOKEN_SETTING } from '@tribune/acl';
import { decodeCommand, stampLength } from '@tribune/state-store';
import type { Entry, LogIndex } from '../../core/message';
import type { LogStore } from '../../storage/log-store';

const READ_BYTES = 4 << 20;

/** Returns whether one of these entries stores the servers' own token, as the first leader with ACLs does. */
export async function hasAclsIn(log: Pick<LogStore, 'read'>, from: LogIndex, to: LogIndex): Promise<boolean> {
  while (from <= to) {
    const entries = await log.read(from, to, READ_BYTES);
    if (entries.length === 0) return false;
    if (entries.some(storesServerToken)) return true;
    from += entries.length;
  }
  return false;
}

function storesServerToken({ kind, data }: Entry): boolean {
  const bytes = Buffer.from(data.buffer, data.byteOffset, data.length);
  if (kind !== 'command' || !bytes.includes(SERVER_TOKEN_SETTING)) return false;
  return decodeCommand(bytes.subarray(stampLength(bytes))).type === 'setting';
}
