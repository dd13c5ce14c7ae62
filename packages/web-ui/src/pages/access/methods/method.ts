import { call, type AnswerTo } from '../../../api/request';
import { useAnswer } from '../../../live/answers';
import { redirectAddress } from '../../sign-in/single-sign-on';
import type { Kind } from '../kind';
import { lifetimeOf } from '../lifetime';
import type { Stored } from '../objects';

export interface AuthMethod extends Stored {
  readonly Name: string;
  readonly Type: string;
  readonly DisplayName?: string;
  readonly Description?: string;
  /** `12h0m0s`; none: tokens do not expire. */
  readonly MaxTokenTTL?: string;
  readonly TokenLocality?: string;
  readonly TokenNameFormat?: string;
  readonly NamespaceRules?: AnswerTo<'GET /v1/acl/auth-method/{name}'>['NamespaceRules'];
  /** Not in lists. */
  readonly Config: Config | null;
  /** Only in a draft: the text of the configuration while it is not valid. */
  readonly invalid?: { readonly text: string; readonly problem: string };
}

export type Config = Readonly<Record<string, unknown>>;

export const TYPES = [
  ['oidc', 'OpenID Connect'],
  ['jwt', 'JSON Web Token'],
  ['kubernetes', 'Kubernetes'],
  ['aws-iam', 'AWS IAM'],
] as const;

export const typeTitle = (type: string): string => TYPES.find(([one]) => one === type)?.[1] ?? type;

/** What each type needs at least, to be filled in. */
export function configFor(type: string): Config {
  if (type === 'kubernetes') return { Host: 'https://kubernetes.default.svc', CACert: '', ServiceAccountJWT: '' };
  if (type === 'aws-iam') return { BoundIAMPrincipalARNs: [] };
  const claims = { BoundAudiences: [], ClaimMappings: { email: 'email' }, ListClaimMappings: { groups: 'groups' } };
  if (type === 'jwt') return { JWKSURL: '', BoundIssuer: '', ...claims };
  const client = { OIDCDiscoveryURL: '', OIDCClientID: '', OIDCClientSecret: '' };
  return { ...client, AllowedRedirectURIs: [redirectAddress()], ...claims };
}

function writable(method: AuthMethod) {
  if (method.invalid) throw new Error(`Nothing was saved. ${method.invalid.problem}`);
  const { Name, Type, DisplayName, Description, TokenLocality, TokenNameFormat, NamespaceRules, Config } = method;
  const MaxTokenTTL = lifetimeOf(method.MaxTokenTTL);
  return { Name, Type, DisplayName, Description, MaxTokenTTL, TokenLocality, TokenNameFormat, NamespaceRules, Config };
}

export const METHOD: Kind<AuthMethod, Omit<AuthMethod, 'Config'>> = {
  place: 'auth-methods',
  title: 'Auth methods',
  noun: 'auth method',
  useAll: (options) => useAnswer('GET /v1/acl/auth-methods', {}, options).value,
  useOne: (id) => useAnswer('GET /v1/acl/auth-method/{name}', id === undefined ? undefined : { name: id }).value,
  create: async (given) => call('PUT /v1/acl/auth-method', { cas: 0 }, writable(given)),
  change: async (given, seen) =>
    call('PUT /v1/acl/auth-method/{name}', { name: given.Name, cas: seen.ModifyIndex }, writable(given)),
  remove: ({ Name, ModifyIndex }) => call('DELETE /v1/acl/auth-method/{name}', { name: Name, cas: ModifyIndex }),
  idOf: ({ Name }) => Name,
  nameOf: ({ Name, DisplayName }) => DisplayName || Name,
  blank: () => ({ Name: '', Type: 'oidc', Config: configFor('oidc'), ModifyIndex: 0 }),
};
