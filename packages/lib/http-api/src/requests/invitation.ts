import { duration, record, text } from '../type';

export const invitationRequest = record('InvitationRequest', {
  Role: text,
  NewDatacenter: text,
  ExpirationTTL: duration,
});
