import { owner } from '../records/acl';
import { list, record, text } from '../type';

export const bootstrapRequest = record(
  'BootstrapRequest',
  { BootstrapSecret: text },
  { goName: 'api.BootstrapRequest' },
);

export const aclModeRequest = record('AclModeRequest', { Mode: text });

/** `Segment` is the name of what is asked about, such as a key. */
export const authorizationRequests = list(
  record('ACLAuthorizationRequest', { Resource: text, Segment: text, Access: text, ...owner }),
);
