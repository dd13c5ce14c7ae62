import { ACL_MODE_SETTING, storedAclModeIn, type AclMode, type StoredAclMode } from '@tribune/model';
import { sleep } from '@tribune/platform';
import { connectState, enforcedAclMode, type EnforcedAclMode } from '@tribune/protocol';
import type { ReadTables } from '@tribune/state-store';
import type { RaftServerCollaborators, RaftServerOptions } from '../options';

/** Resolves with the mode that the server at this address enforces, or with undefined if it does not answer. */
export type AskForMode = (address: string) => Promise<EnforcedAclMode | undefined>;

const ANSWER_MS = 2_000;

export const aclModeIn = ({ accessControl }: RaftServerOptions): AclMode => accessControl?.defaultPolicy ?? 'disabled';

export const storedAclMode = ({ settings }: ReadTables): StoredAclMode | undefined =>
  storedAclModeIn(settings.get(ACL_MODE_SETTING)?.value);

export function askingForMode({ security, clock, random, logger }: RaftServerCollaborators): AskForMode {
  return async (address) => {
    const ports = { security, clock, random, logger };
    const peer = connectState({ servers: () => [address], holdMs: 0, forwarded: true, ...ports });
    const waiting = new AbortController();
    const silence = sleep(clock, ANSWER_MS, waiting.signal).then(() => undefined);
    const mode = await Promise.race([enforcedAclMode(peer).catch(() => undefined), silence]);
    waiting.abort();
    peer.close();
    return mode;
  };
}
