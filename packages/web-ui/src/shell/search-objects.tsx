import type { Problem } from '../api/problem';
import { allNamespaces } from '../live/all-services';
import { useAnswer } from '../live/answers';
import { isAllowed } from '../live/permissions';
import { isTemplate, nameOf, type Query } from '../pages/queries/query';
import { queryHref } from '../pages/queries/query-href';
import { Icon, type IconName } from '../parts/icon';
import { settings } from '../settings';
import { href, hrefInNamespace, tenant } from './router';
import { groupOf, type Group } from './search-group';
import { nameSeenFrom } from './tenant';

/** They change seldom, and a search is short. */
const OPTIONS = { everyMs: 60_000 };

interface Named {
  readonly title: string;
  readonly note?: string;
  /** It is found by this, too. */
  readonly id?: string;
  readonly to: string;
}

interface ObjectGroups {
  readonly groups: readonly Group[];
  readonly isReady: boolean;
  readonly problem: Problem | undefined;
}

/** What has a name and no row in the lists of this tab: queries, tokens, policies, peers and intentions. Asked when somebody types. */
export function useObjectGroups(text: string): ObjectGroups {
  const isAsked = text !== '';
  const ofAccess = isAsked && settings.acls && isAllowed('acl', 'read') ? allNamespaces() : undefined;
  const ofPeers = isAsked && settings.peering && isAllowed('peering', 'read') ? {} : undefined;
  const queries = useAnswer('GET /v1/query', isAsked ? {} : undefined, OPTIONS).value;
  const tokens = useAnswer('GET /v1/acl/tokens', ofAccess, OPTIONS).value;
  const policies = useAnswer('GET /v1/acl/policies', ofAccess, OPTIONS).value;
  const peers = useAnswer('GET /v1/peerings', ofPeers, OPTIONS).value;
  const ofMesh = isAsked && settings.connect ? allNamespaces() : undefined;
  const rules = useAnswer('GET /v1/connect/intentions', ofMesh, OPTIONS).value;
  const asked = [
    queries,
    ...(ofAccess ? [tokens, policies] : []),
    ...(ofPeers ? [peers] : []),
    ...(ofMesh ? [rules] : []),
  ];
  const group = (title: string, icon: IconName, all: readonly Named[] = []): Group =>
    groupOf(title, text, all, {
      names: (one) => [one.title, one.note ?? '', one.id?.startsWith(text) ? one.id : ''],
      hit: (one) => ({ sign: <Icon name={icon} />, ...one }),
    });
  const groups = [
    group(
      'Prepared queries',
      'queries',
      queries.data?.map((query) => namedQuery(query, text)),
    ),
    group(
      'Tokens',
      'access',
      tokens.data?.map(({ AccessorID, Description, Namespace }) => ({
        ...{ title: Description || `Token ${AccessorID}`, note: AccessorID.slice(0, 8), id: AccessorID },
        to: hrefInNamespace(Namespace, 'access', 'tokens', AccessorID),
      })),
    ),
    group(
      'Policies',
      'file',
      policies.data?.map(({ ID, Name, Description, Namespace }) => ({
        ...{ title: Name, note: Description, to: hrefInNamespace(Namespace, 'access', 'policies', ID) },
      })),
    ),
    group(
      'Peers',
      'peers',
      peers.data?.map(({ Name }) => ({ title: Name, to: href('peers', Name) })),
    ),
    group(
      'Intentions',
      'intentions',
      rules.data?.map(({ SourceName, SourceNS, DestinationName, DestinationNS, Action }) => ({
        title: `${serviceName(SourceName, SourceNS)} → ${serviceName(DestinationName, DestinationNS)}`,
        note: Action || 'by request',
        to: `${hrefInNamespace(DestinationNS, 'intentions')}?${new URLSearchParams({ filter: `${SourceName} ${DestinationName}` })}`,
      })),
    ),
  ];
  return {
    groups,
    isReady: asked.every(({ data, problem }) => data ?? problem),
    // What a token may not read is not missing from its search.
    problem: asked.map(({ problem }) => problem).find((problem) => problem && problem.kind !== 'denied'),
  };
}

/** A name that a template answers leads to what the template returns for it. One without a prefix would answer every search. */
function namedQuery(query: Query, text: string): Named {
  const prefix = isTemplate(query) && query.Name?.toLowerCase();
  const isAnswered = prefix && text.length > prefix.length && text.toLowerCase().startsWith(prefix) && !/\s/.test(text);
  return isAnswered
    ? { title: `${nameOf(query)} for ${text}`, to: queryHref(query, text) }
    : { title: nameOf(query), id: query.ID, to: queryHref(query) };
}

const serviceName = (name: string, namespace: string | undefined): string =>
  settings.tenants ? nameSeenFrom(tenant.value, name, { namespace }) : name;
