import { allNamespaces } from '../live/all-services';
import { useAnswer } from '../live/answers';
import { isAllowed } from '../live/permissions';
import { Icon } from '../parts/icon';
import { settings } from '../settings';
import { href, hrefInNamespace, tenant } from './router';
import type { SearchHit } from './search-hit';
import type { Group } from './search-groups';
import { bestNames } from './search-names';
import { nameSeenFrom } from './tenant';

/** They change seldom, and a search is short. */
const OPTIONS = { everyMs: 60_000 };

interface Named {
  readonly title: string;
  readonly note?: string;
  readonly to: string;
}

/** What has a name and no row in the lists of this tab: tokens, policies, peers and intentions. Asked when somebody types. */
export function useObjectGroups(text: string): readonly Group[] {
  const isAsked = text.length > 1;
  const maySeeAccess = isAsked && settings.acls && isAllowed('acl', 'read');
  const tokens = useAnswer('GET /v1/acl/tokens', maySeeAccess ? allNamespaces() : undefined, OPTIONS).value.data ?? [];
  const policies =
    useAnswer('GET /v1/acl/policies', maySeeAccess ? allNamespaces() : undefined, OPTIONS).value.data ?? [];
  const mayHavePeers = isAsked && settings.peering && isAllowed('peering', 'read');
  const peers = useAnswer('GET /v1/peerings', mayHavePeers ? {} : undefined, OPTIONS).value.data ?? [];
  const rules = useAnswer(
    'GET /v1/connect/intentions',
    isAsked && settings.connect ? allNamespaces() : undefined,
    OPTIONS,
  ).value.data;
  if (!isAsked) return [];
  return [
    group(
      'Tokens',
      'access',
      text,
      tokens.map(({ AccessorID, Description, Namespace }) => ({
        ...{ title: Description || `Token ${AccessorID}`, note: AccessorID.slice(0, 8) },
        to: hrefInNamespace(Namespace, 'access', 'tokens', AccessorID),
      })),
    ),
    group(
      'Policies',
      'file',
      text,
      policies.map(({ ID, Name, Description, Namespace }) => ({
        ...{ title: Name, note: Description, to: hrefInNamespace(Namespace, 'access', 'policies', ID) },
      })),
    ),
    group(
      'Peers',
      'peers',
      text,
      peers.map(({ Name }) => ({ title: Name, to: href('peers', Name) })),
    ),
    group(
      'Intentions',
      'intentions',
      text,
      (rules ?? []).map(({ SourceName, SourceNS, DestinationName, DestinationNS, Action }) => ({
        title: `${serviceName(SourceName, SourceNS)} → ${serviceName(DestinationName, DestinationNS)}`,
        note: Action || 'by request',
        to: `${hrefInNamespace(DestinationNS, 'intentions')}?${new URLSearchParams({ filter: `${SourceName} ${DestinationName}` })}`,
      })),
    ),
  ];
}

const serviceName = (name: string, namespace: string | undefined): string =>
  settings.tenants ? nameSeenFrom(tenant.value, name, { namespace }) : name;

function group(
  title: string,
  icon: 'access' | 'file' | 'peers' | 'intentions',
  text: string,
  all: readonly Named[],
): Group {
  const hits = bestNames(all, text, (one) => `${one.title} ${one.note ?? ''}`);
  return { title, hits: hits.map((one): SearchHit => ({ sign: <Icon name={icon} />, ...one })) };
}
