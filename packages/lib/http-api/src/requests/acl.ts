import { owner } from '../records/acl';
import { bool, list, record, text } from '../type';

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

/** `Name` is the start of all the names that were needed if `Prefix` is true. */
export const denialReports = list(
  record('ACLDenialReport', {
    Resource: text,
    Permission: text,
    Name: text,
    Partition: text,
    Namespace: text,
    Prefix: bool,
    Filtered: bool,
  }),
);
