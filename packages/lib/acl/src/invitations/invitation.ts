import { hash } from 'node:crypto';
import { INVITATION, type Invitation, type InvitedRole } from '@tribune/model';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import type { ObjectEntry } from '../objects/entries';

const HOUR_MS = 3_600_000;
export const DEFAULT_INVITATION_MS: Readonly<Record<InvitedRole, number>> = { server: HOUR_MS, client: 24 * HOUR_MS };
const ID_LENGTH = 12;

export const invitationHash = (secret: string): string => hash('sha256', secret, 'hex');
export const invitationId = (secretHash: string): string => secretHash.slice(0, ID_LENGTH);

export const newInvitation = (
  secret: string,
  terms: Pick<Invitation, 'role' | 'newDatacenter' | 'pin' | 'expiresMs'>,
): Invitation => ({ ...terms, secretHash: invitationHash(secret), uses: 0 });

export const invitationEntry = (invitation: Invitation): ObjectEntry => ({
  kind: INVITATION,
  name: unscoped(invitationId(invitation.secretHash)),
  value: JSON.stringify(invitation),
});

export const invitationOf = ({ value }: EntryRow): Invitation => JSON.parse(value) as Invitation;

export function invitationWithSecret({ entries }: ReadTables, secret: string): Invitation | undefined {
  const secretHash = invitationHash(secret);
  const row = entries.get(INVITATION, unscoped(invitationId(secretHash)));
  const invitation = row && invitationOf(row);
  return invitation?.secretHash === secretHash ? invitation : undefined;
}

/** Returns why nobody can use the invitation any more, if that is so. `pins` are those of the trusted CAs. */
export function invitationEnd(
  { expiresMs, pin }: Invitation,
  pins: readonly string[],
  nowMs: number,
): string | undefined {
  if (!pins.includes(pin)) return 'the invitation was revoked with the former CA';
  return nowMs < expiresMs ? undefined : 'the invitation has expired';
}
