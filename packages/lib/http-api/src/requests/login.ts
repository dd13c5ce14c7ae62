import { owner } from '../records/acl';
import { map, record, text } from '../type';

export const loginRequest = record('ACLLoginParams', {
  AuthMethod: text,
  BearerToken: text,
  Meta: map(text),
  ...owner,
});

export const pageRequest = record('ACLOIDCAuthURLParams', {
  AuthMethod: text,
  RedirectURI: text,
  ClientNonce: text,
  Meta: map(text),
  ...owner,
});

export const callbackRequest = record('ACLOIDCCallbackParams', {
  AuthMethod: text,
  State: text,
  Code: text,
  ClientNonce: text,
  ...owner,
});
