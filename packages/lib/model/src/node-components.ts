import { splitHostPort } from '@tribune/platform';
import type { Node } from './catalog';
import type { Member } from './member';

type Tags = Member['tags'];

/** A component that is replaced within this time changes nothing in the catalog. */
export const COMPONENT_GRACE_MS = 30_000;

/** A node whose components run apart names the one that owns its state. That is `gossip` if both are in one process. */
export const OWNER_TAG = 'owner';
/** This lists the components that have been away for longer than the grace period, separated by commas. */
export const MISSING_TAG = 'missing';
/** A server's `catalog-api` serves the other components at this `host:port`, and applications on the same host. */
export const API_TAG = 'api';

/** Nobody can ask a client agent, so it announces `kind=version` for each component. The version is empty until that has attached. */
export const COMPONENTS_TAG = 'components';

/** `health-runner` keeps the registrations of the agent API in these directories of `data_dir`. */
export const REGISTRATION_DIRECTORIES = {
  services: 'services',
  checks: 'checks',
  ttls: 'checks/state',
  results: 'checks/results',
  tenants: 'tenants',
} as const;

/** An operator who puts the index of the last ACL bootstrap into this file of a server's `data_dir` allows another one. */
export const BOOTSTRAP_RESET_FILE = 'acl-bootstrap-reset';

export const missingComponents = (tags: Tags): readonly string[] => tags[MISSING_TAG]?.split(',') ?? [];

export const componentVersions = (tags: Tags): readonly (readonly [kind: string, version: string])[] =>
  (tags[COMPONENTS_TAG]?.split(',') ?? []).map((pair) => [pair.split('=')[0]!, pair.split('=')[1] ?? '']);

/** Whether the node can outlive its `gossip`, so that a failed member may only be a component that is being replaced. */
export const hasSeparateGossip = (tags: Tags): boolean => (tags[OWNER_TAG] ?? 'gossip') !== 'gossip';

/** Returns the missing component without which the results of the node's checks no longer reach the catalog. */
export const checksStoppedBy = (tags: Tags): string | undefined =>
  missingComponents(tags).find((kind) => kind === 'health-runner' || kind === tags[OWNER_TAG]);

/** Returns the host of a server's HTTP and gRPC ports, or '' if that is the member's address. */
export function apiHostOf({ address, tags }: Pick<Member, 'address' | 'tags'>): string {
  const host = splitHostPort(tags[API_TAG] ?? '')?.host ?? '';
  return host === address ? '' : host;
}

/** Returns where a server's API is, given its rows in the catalog. A WAN address that was configured must lead to the API, too. */
export function apiAddressOf(node: Node, service: { readonly address: string }, isWan: boolean): string {
  const wan = isWan ? node.taggedAddresses?.['wan'] : undefined;
  return wan && wan !== node.address ? wan : service.address || node.address;
}
