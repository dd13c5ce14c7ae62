/** What an upgrade to this version changes that a working setup can depend on. */
import type { UpgradeInspection } from '@tribune/launcher';
import { LEVEL, levelOf, memberRefusal, PEERING } from '@tribune/model';
import type { View } from '@tribune/state-store';
import { displayName } from '@tribune/tenancy';
import { resolversThatMatchMeta } from '../migrate/matching-subsets';
import { guardedPaths, invertedDenials } from '../migrate/request-rules';
import { isServer, type Running } from './running';

export interface Inspected {
  readonly running: Running;
  readonly view: View;
  readonly local: UpgradeInspection | undefined;
}

export interface Change {
  /** The steps in the upgrade guide refer to it by this name. */
  readonly name: string;
  /** Lists what it changes in the state or the configuration. With any finding, the cluster is not ready. */
  readonly find?: (inspected: Inspected) => readonly string[];
  /** Says what neither the state nor the configuration can show, or what needs no action. */
  readonly note?: (inspected: Inspected) => readonly string[];
}

const SAME_DEFAULT_POLICY = 'With ACLs, all servers need the same acl.default_policy. A weaker one refuses to start.';

const YEAR_MS = 365 * 86_400_000;

export const CHANGES: readonly Change[] = [
  {
    name: 'versions',
    find: ({ running }) => running.members.flatMap((member) => memberRefusal(member) ?? []),
  },
  { name: 'level', note: risingLevel },
  {
    name: 'configuration',
    find: ({ local }) => local?.problems.map((problem) => `The agent would not start: ${problem}`) ?? [],
    note: ({ local }) =>
      local ? (local.config?.warnings ?? []) : ['No configuration was named, so only the cluster was checked.'],
  },
  {
    name: 'validation',
    find: ({ local }) => local?.refusals.map((problem) => `"tribune validate" will fail: ${problem}`) ?? [],
  },
  { name: 'acl-mode', find: serversWithoutAcls, note: () => [SAME_DEFAULT_POLICY] },
  { name: 'address', find: changedAddress },
  {
    name: 'volumes',
    find: ({ running }) =>
      running.needingVolumes.map((one) => `The ${one} needs its volume. Move its files to the owner with 0.6.0.`),
  },
  { name: 'requests', note: stricterRequests },
  { name: 'staleness', note: limitedDns },
  { name: 'peerings', find: peeringsWithoutStream },
  {
    name: 'subsets',
    find: ({ view }) =>
      resolversThatMatchMeta(view.tables).map(
        (name) =>
          `A subset of ${displayName(name)} can get other instances, because "matches" becomes false for a missing key. Say in its filter whether it needs the key: "KEY" in Service.Meta, or "KEY" not in Service.Meta.`,
      ),
  },
];

function risingLevel({ running }: Inspected): readonly string[] {
  const servers = running.members.filter((member) => member.pool === 'lan' && isServer(member));
  if (servers.some((server) => memberRefusal(server))) return [];
  const level = Math.min(...servers.map(({ tags }) => levelOf(tags)));
  const advice = `To be able to roll back, hold it with max_cluster_level = ${level}.`;
  return level < LEVEL ? [`The cluster level will rise to ${LEVEL}. ${advice}`] : [];
}

function serversWithoutAcls({ running }: Inspected): readonly string[] {
  const servers = running.members.filter((member) => member.pool === 'lan' && isServer(member));
  const open = servers.filter(({ tags }) => tags.acls !== '1');
  const advice = 'Set acl.enabled there, or it will refuse to start';
  return open.length === servers.length
    ? []
    : open.map(({ name }) => `${name} lacks the ACLs of other servers. ${advice}.`);
}

function stricterRequests({ view: { tables } }: Inspected): readonly string[] {
  const about = (names: readonly string[], effect: string): readonly string[] =>
    names.length === 0 ? [] : [`${effect}: ${[...new Set(names)].map(displayName).join(', ')}.`];
  return [
    ...about(guardedPaths(tables), 'Proxies will change "//" and "%2F" in a path to "/" for'),
    ...about(
      invertedDenials(tables),
      'A denial with an inverted header will also deny requests without that header for',
    ),
  ];
}

function limitedDns({ local }: Inspected): readonly string[] {
  const { allow_stale = true, max_stale = Infinity } = local?.config?.keys.dns_config ?? {};
  const effect = 'DNS will fail without a leader, because dns_config.allow_stale and max_stale take effect.';
  return allow_stale && max_stale >= YEAR_MS ? [] : [effect];
}

function changedAddress({ running, local }: Inspected): readonly string[] {
  const config = local?.config;
  const member = running.members.find(({ name, pool }) => pool === 'lan' && name === config?.nodeName);
  if (!config || !member || member.address === config.advertiseHost) return [];
  return [`The agent will advertise ${config.advertiseHost}. Set advertise_addr to keep ${member.address}.`];
}

function peeringsWithoutStream({ view }: Inspected): readonly string[] {
  const rows = view.tables.entries.ofKind(PEERING).filter(({ value }) => {
    const { State, stream } = JSON.parse(value) as { readonly State: string; readonly stream?: object };
    return State === 'ACTIVE' && !stream;
  });
  const advice = 'Upgrade the peer to 0.6.0, or establish the peering again with a new token';
  return rows.map(({ name }) => `The peering ${displayName(name)} does not use Consul's protocol yet. ${advice}.`);
}
