import type { RowOf } from '../../../api/request';
import { nameSeenFrom, type Tenant } from '../../../shell/tenant';

/** An intention: whether one service may connect to another. */
export type Rule = RowOf<'GET /v1/connect/intentions'> & {
  readonly SourcePartition?: string;
  readonly DestinationPartition?: string;
  readonly SourceSamenessGroup?: string;
};

/** Writes the names of both sides as they are typed in `here`: a service of another namespace is `billing/db`. */
export function ruleSeenFrom(here: Tenant, rule: Rule): Rule {
  const { SourceName, SourceNS, SourcePartition, SourceSamenessGroup } = rule;
  const { DestinationName, DestinationNS, DestinationPartition } = rule;
  return {
    ...rule,
    SourceName: nameSeenFrom(here, SourceName, { namespace: SourceNS, partition: SourcePartition }),
    DestinationName: nameSeenFrom(here, DestinationName, { namespace: DestinationNS, partition: DestinationPartition }),
    // The pages treat a group like a peer: its rules are edited as an entry.
    ...(SourceSamenessGroup && { SourcePeer: `the sameness group ${SourceSamenessGroup}` }),
  };
}

/** `some`: it depends on the request. */
export type Access = 'allow' | 'deny' | 'some';

export const accessOf = ({ Action, Permissions }: Rule): Access =>
  (Permissions ?? []).length > 0 ? 'some' : Action === 'allow' ? 'allow' : 'deny';

export const ANY = '*';

/** Whether a side of a rule stands for several services. */
export const isWildcard = (name: string): boolean => name === ANY || name.endsWith(`/${ANY}`);

/** Only a rule of a cluster with namespaces can tell a namespace from a name with a slash. */
function fits(name: string, service: string, hasTenants: boolean): boolean {
  if (name === service || !hasTenants) return name === service || name === ANY;
  const [pattern, parts] = [name.split('/'), service.split('/')];
  if (pattern.at(-2) === ANY && parts.length === 1) parts.unshift(ANY);
  return pattern.length === parts.length && pattern.every((part, at) => part === ANY || part === parts[at]);
}

/** Returns the first of a destination's rules that is about this source. They are in the order of their precedence. */
export const ruleFor = (rules: readonly Rule[], source: string): Rule | undefined =>
  rules.find(
    ({ SourceName, SourcePeer, DestinationPartition }) =>
      !SourcePeer && fits(SourceName, source, Boolean(DestinationPartition)),
  );

/** The same among the rules of several destinations. */
export const decidingRule = (rules: readonly Rule[], source: string, destination: string): Rule | undefined =>
  ruleFor(
    rules.filter(({ DestinationName, DestinationPartition }) =>
      fits(DestinationName, destination, Boolean(DestinationPartition)),
    ),
    source,
  );

/** Whether one side of a rule has services of the namespace from which it is seen. */
export const isOfHere = ({ SourceName, DestinationName }: Rule): boolean =>
  [SourceName, DestinationName].some((name) => !name.includes('/') || name === `${ANY}/${ANY}`);
