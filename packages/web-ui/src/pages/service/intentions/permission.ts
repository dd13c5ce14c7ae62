import type { BodyTo } from '../../../api/request';
import { accessOf, type Rule } from './rule';

/** Allows or denies some of the HTTP requests between two services. */
export type Permission = NonNullable<BodyTo<'PUT /v1/connect/intentions/exact'>['Permissions']>[number];

export const permissionsOf = ({ Permissions }: Rule): readonly Permission[] =>
  (Permissions ?? []) as readonly Permission[];

export const MATCHES = ['PathPrefix', 'PathExact', 'PathRegex'] as const;
export type Match = (typeof MATCHES)[number];

/** A permission as the form has it. */
export interface PathRule {
  readonly action: string;
  readonly match: Match;
  readonly path: string;
  /** Separated by commas or spaces. */
  readonly methods: string;
  /** The stored permission, whose conditions on headers and JWTs stay. */
  readonly stored?: Permission;
}

export const NEW_PATH_RULE: PathRule = { action: 'allow', match: 'PathPrefix', path: '', methods: '' };

export function pathRuleOf(stored: Permission): PathRule {
  const { Action: action = '', HTTP } = stored;
  const match = MATCHES.find((one) => HTTP?.[one]) ?? 'PathPrefix';
  return { action, match, path: HTTP?.[match] ?? '', methods: (HTTP?.Methods ?? []).join(', '), stored };
}

export function permissionOf({ action, match, path, methods, stored }: PathRule): Permission {
  const Methods = methods
    .toUpperCase()
    .split(/[\s,]+/)
    .filter(Boolean);
  const Header = stored?.HTTP?.Header;
  const HTTP = {
    ...(path.trim() !== '' && { [match]: path.trim() }),
    ...(Methods.length > 0 && { Methods }),
    ...(Header && { Header }),
  };
  return { ...stored, Action: action, HTTP };
}

export const pathProblem = ({ match, path }: PathRule): string | undefined =>
  match !== 'PathRegex' && /^[^/]/.test(path.trim()) ? 'A path must begin with “/”.' : undefined;

/** `the header x-role and a JWT`; empty if there are none. */
export const conditionsText = ({ HTTP, JWT }: Permission): string =>
  [...(HTTP?.Header ?? []).map(({ Name }) => `the header ${Name}`), ...(JWT ? ['a JWT'] : [])].join(' and ');

/** `deny GET /admin*` */
export function permissionText(permission: Permission): string {
  const { action, match, path } = pathRuleOf(permission);
  const paths = path === '' ? '' : { PathPrefix: `${path}*`, PathExact: path, PathRegex: `~${path}` }[match];
  const conditions = conditionsText(permission);
  const words = [action, permission.HTTP?.Methods?.join('|'), paths, conditions && `depending on ${conditions}`];
  return words.filter(Boolean).join(' ');
}

/** `allow`, or `by request: deny /admin*, allow /*` */
export const actionText = (rule: Rule): string =>
  accessOf(rule) === 'some' ? `by request: ${permissionsOf(rule).map(permissionText).join(', ')}` : accessOf(rule);
