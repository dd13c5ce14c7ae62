import { localName } from '@tribune/tenancy';
import type { Restored } from './key-restore';
import type { KeptKey, RestoreStep } from './restore-plan';

const changeJson = ({ key, now, then }: RestoreStep): object => ({
  Key: localName(key),
  Action: !then ? 'delete' : now ? 'update' : 'create',
});

const keptJson = ({ key, reason, session }: KeptKey): object => ({
  Key: localName(key),
  Reason: reason,
  Session: session,
});

export const restoredJson = ({ revision, restoredTo, changes, kept }: Restored): object => ({
  Revision: revision,
  RestoredTo: restoredTo,
  Changes: changes.map(changeJson),
  Kept: kept.map(keptJson),
});
