import {
  int,
  jwtRequirement,
  list,
  map,
  omitEmpty,
  optional,
  permission,
  quoteGo,
  record,
  text,
  time,
  type ValueOf,
} from '@tribune/http-api';
import { isWildcard } from '@tribune/model';
import { ANY_NAMESPACE, tenantOf, type StoredName } from '@tribune/tenancy';
import {
  firstProblem,
  head,
  listOf,
  meta,
  META_VALUE_LENGTH_MAX,
  metaProblems,
  nameText,
  WILDCARD,
  type Kind,
} from '../kind';
import { jwtProblem, permissionProblem } from '../settings/permission';

export const source = record('SourceIntention', {
  Name: nameText,
  Action: omitEmpty(text),
  Permissions: omitEmpty(list(permission)),
  Precedence: int,
  LegacyID: omitEmpty(text),
  Type: text,
  Description: omitEmpty(text),
  LegacyMeta: omitEmpty(map(text)),
  LegacyCreateTime: optional(time),
  LegacyUpdateTime: optional(time),
  Peer: omitEmpty(text),
  SamenessGroup: omitEmpty(text),
});
export type Source = ValueOf<typeof source>;
export const emptySource: Source = source.zero;

const type = record('ServiceIntentionsConfigEntry', {
  ...head,
  Sources: list(source),
  JWT: optional(jwtRequirement),
  ...meta,
});
export type ServiceIntentions = ValueOf<typeof type>;

/** Which services may connect to a service. */
export const serviceIntentions: Kind<ServiceIntentions> = {
  kind: 'service-intentions',
  type,
  normalize: (entry) =>
    withPrecedence({
      ...entry,
      Sources:
        entry.Sources?.map((one) => ({ ...one, LegacyID: '', LegacyCreateTime: null, LegacyUpdateTime: null })) ?? null,
    }),
  problemOf: (entry, _, hasTenants = false) => problemOf(entry, modernProblem, hasTenants),
  relatedGroups: ({ Sources }) => (Sources ?? []).map(({ SamenessGroup }) => SamenessGroup),
};

/** What is wrong with an entry whose intentions have ids, as the old endpoints make them. */
export const legacyEntryProblem = (entry: ServiceIntentions): string | undefined =>
  problemOf(entry, legacyProblem, false);

/** The most exact sources come first. */
export function withPrecedence(entry: ServiceIntentions): ServiceIntentions {
  const sources = entry.Sources?.map((one) => ({
    ...one,
    Type: one.Type || 'consul',
    Precedence: precedenceOf(one.Name, entry.Name),
    Permissions: one.Permissions?.map(withUpperCaseMethods) ?? null,
  }));
  return { ...entry, Sources: sources?.sort((a, b) => b.Precedence - a.Precedence) ?? null };
}

const precedenceOf = (from: StoredName, to: StoredName): number => 9 - 3 * wildcardCount(to) - wildcardCount(from);

const wildcardCount = (name: StoredName): number =>
  Number(isWildcard(name)) + Number(tenantOf(name).namespace === ANY_NAMESPACE);

type Permission = ValueOf<typeof permission>;

const withUpperCaseMethods = (one: Permission): Permission => ({
  ...one,
  HTTP: one.HTTP && { ...one.HTTP, Methods: one.HTTP.Methods?.map((method) => method.toUpperCase()) ?? null },
});

/** What is wrong with a source. The text continues its place. */
type SourceCheck = (one: Source) => string | undefined;

function problemOf(entry: ServiceIntentions, editionProblem: SourceCheck, hasTenants: boolean): string | undefined {
  const { Name, JWT, Meta, Sources } = entry;
  return firstProblem(
    () => (Name === '' ? 'Name is required' : undefined),
    () => wildcardProblem('Name', Name),
    () => jwtProblem(JWT),
    () => listOf(metaProblems(Meta)),
    () => (Sources?.length ? undefined : 'At least one source is required'),
    () => sourcesProblem(entry, editionProblem, hasTenants),
  );
}

export function wildcardProblem(title: string, name: StoredName): string | undefined {
  if (isWildcard(name)) return undefined;
  if (tenantOf(name).namespace === ANY_NAMESPACE) return `${title}: exact value cannot follow wildcard namespace`;
  return name.includes(WILDCARD) ? `${title}: wildcard character '*' cannot be used with partial values` : undefined;
}

function sourcesProblem(
  { Name, Sources }: ServiceIntentions,
  editionProblem: SourceCheck,
  hasTenants: boolean,
): string | undefined {
  const found = new Set<string>();
  for (const [index, one] of (Sources ?? []).entries()) {
    const problem =
      sourceProblem(one, hasTenants) ??
      editionProblem(one) ??
      actionProblem(one, isWildcard(Name)) ??
      permissionsProblem(one);
    if (problem !== undefined) return `Sources[${index}]${problem}`;
    const tokenProblem = firstProblem(...(one.Permissions ?? []).map((given) => () => jwtProblem(given.JWT)));
    if (tokenProblem !== undefined) return tokenProblem;
    const key = JSON.stringify([one.Peer, one.SamenessGroup, one.Name]);
    const who = `${one.Peer === '' ? '' : `peer(${quoteGo(one.Peer)}) `}${quoteGo(one.Name)}`;
    if (found.has(key)) return `Sources[${index}] defines ${who} more than once`;
    found.add(key);
  }
  return undefined;
}

function sourceProblem({ Name, SamenessGroup, Peer, Description }: Source, hasTenants: boolean): string | undefined {
  if (Name === '') return '.Name is required';
  if (SamenessGroup !== '' && !hasTenants) return '.SamenessGroup: Sameness groups are a Consul Enterprise feature. ';
  if (SamenessGroup !== '' && Peer !== '') return ' cannot define both Peer and SamenessGroup';
  const problem = wildcardProblem('Name', Name);
  if (problem !== undefined) return `.${problem}`;
  if (Peer.includes(WILDCARD)) return ".Peer: cannot use wildcard '*' in peer";
  return Buffer.byteLength(Description) > META_VALUE_LENGTH_MAX
    ? `.Description exceeds maximum length ${META_VALUE_LENGTH_MAX}`
    : undefined;
}

const modernProblem: SourceCheck = ({ LegacyMeta }) =>
  Object.keys(LegacyMeta ?? {}).length > 0 ? '.LegacyMeta must be omitted' : undefined;

const legacyProblem: SourceCheck = ({ Peer, LegacyMeta }) => {
  if (Peer !== '') return '.Peer cannot be set by legacy intentions';
  const [problem] = metaProblems(LegacyMeta);
  return problem === undefined ? undefined : `.${problem}`;
};

const ACTIONS = ['allow', 'deny'];

function actionProblem({ Action, Permissions, Type }: Source, isForAll: boolean): string | undefined {
  const hasPermissions = (Permissions ?? []).length > 0;
  if (!hasPermissions && !ACTIONS.includes(Action)) return ".Action must be set to 'allow' or 'deny'";
  if (hasPermissions && Action !== '') return '.Action must be omitted if Permissions are specified';
  if (hasPermissions && isForAll) return '.Permissions cannot be specified on intentions with wildcarded destinations';
  return Type === 'consul' ? undefined : ".Type must be set to 'consul'";
}

function permissionsProblem({ Permissions }: Source): string | undefined {
  for (const [index, one] of (Permissions ?? []).entries()) {
    const problem = permissionProblem(one);
    if (problem !== undefined) return `.Permissions[${index}]${problem}`;
  }
  return undefined;
}
