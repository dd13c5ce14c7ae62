import { ACL_KINDS, TOKEN_USES } from '@tribune/acl';

/** All objects of access control: the answers about one kind contain names of others. */
export const ACL_TOPICS = [...Object.values(ACL_KINDS), TOKEN_USES].map((of) => ({ kind: 'entries', of }) as const);
