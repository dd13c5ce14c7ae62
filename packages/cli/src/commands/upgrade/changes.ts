/** What each version has corrected that a working setup can depend on. `npm run test:upgrade` accepts no other difference. */
import type { UpgradeInspection } from '@tribune/launcher';
import { hasTenants, LEVEL } from '@tribune/model';
import { SYSTEM } from '@tribune/platform/system';
import type { View } from '@tribune/state-store';
import { lenientChecks } from './check-findings';
import { forwardingLimits, outageLimits } from './client-findings';
import { deniedCopies, unconfirmedLocalTokens } from './secondary-findings';
import { newDenials, possibleDenials } from './mesh-default';
import {
  drainedListeners,
  gatewaysOnOtherPorts,
  plainTextPeering,
  promotedAuthority,
  vaultAuthority,
} from './mesh-findings';
import { owningDirectories, prunesUnderApproval, unconfirmedRecords } from './directory-findings';
import { narrowProxyTokens } from './proxy-tokens';
import { isAtMost, type Running } from './running';
import {
  capitalizedSettings,
  enforcedLimits,
  firstQuotas,
  lastingOverrides,
  limitedLeases,
  limitsByToken,
  matchingSubsets,
  zeroWeights,
} from './stored-findings';

export interface Inspected {
  readonly running: Running;
  readonly view: View;
  readonly local: UpgradeInspection | undefined;
}

export interface Change {
  /** The changelog's upgrade steps refer to it by this name. */
  readonly name: string;
  /** Lists what it changes in the state or the configuration. With any finding, the cluster is not ready. */
  readonly find?: (inspected: Inspected) => readonly string[];
  /** Says what neither the state nor the configuration can show, or what needs no action. */
  readonly note?: (inspected: Inspected) => readonly string[];
}

const when = (condition: unknown, line: string): readonly string[] => (condition ? [line] : []);

const hasClientsWithoutAcls = ({ hasClientAgents, defaultPolicy }: Running): boolean =>
  hasClientAgents && defaultPolicy === undefined;

/** An agent that is no member now may have any version. */
function isEarly({ local, running }: Inspected): boolean {
  const name = local?.config?.nodeName ?? '';
  return !running.versions.has(name) || isAtMost(running.versions.get(name), '0.2.0');
}

export const OF_EVERY_UPGRADE: readonly Change[] = [
  {
    name: 'level',
    note: ({ running: { level } }) =>
      when(
        level < LEVEL,
        `The cluster level will rise to ${LEVEL}. To be able to roll back, hold it with max_cluster_level = ${level}.`,
      ),
  },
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
  {
    name: 'address',
    find: ({ local }) =>
      local?.addresses.map(
        ({ key, former, current }) =>
          `The agent advertises ${former} only if its data_dir shows that it has done so, and otherwise ${current}. Set ${key} to the address that it has now.`,
      ) ?? [],
  },
  {
    name: 'ipv6',
    find(inspected) {
      const listeners = inspected.local?.dualStack.join(', ');
      return when(
        listeners && isEarly(inspected),
        `These listeners on 0.0.0.0 will accept IPv6 clients, too: ${listeners}. Make sure that your firewall covers IPv6.`,
      );
    },
  },
];

const AFTER_0_2: readonly Change[] = [
  {
    name: 'matches',
    find: ({ view }) => matchingSubsets(view.tables),
    note: () => [
      'A ?filter with "matches" on a key of Meta will also select rows without that key. Add "KEY" in Service.Meta to leave them out.',
    ],
  },
  {
    name: 'client-limits',
    find: ({ local }) => forwardingLimits(local?.config),
    note: ({ running }) =>
      when(
        running.hasClientAgents,
        "A client agent's own kv_max_value_size, txn_max_req_len, rpc_rate and discovery_max_stale will also apply to the requests that it forwards.",
      ),
  },
  { name: 'proxy-tokens', find: ({ view, running }) => narrowProxyTokens(view, running) },
  {
    name: 'responses',
    note: ({ view }) => [
      '/v1/health/connect and /v1/catalog/connect will ignore ?tag, and every request with an unknown datacenter will fail.',
      ...when(
        hasTenants(view.tables),
        'The usage of a namespace without a quota will include the bytes of everything that it stores.',
      ),
    ],
  },
];

const AFTER_0_3: readonly Change[] = [
  { name: 'quotas', note: ({ view }) => firstQuotas(view) },
  {
    name: 'locks',
    note: ({ view }) =>
      when(hasTenants(view.tables), 'A full namespace will have some room beyond its quota for sessions and locks.'),
  },
  { name: 'proxy-config', find: ({ view }) => capitalizedSettings(view.tables) },
  { name: 'directories', find: ({ view }) => owningDirectories(view.tables) },
  { name: 'weights', find: ({ view }) => zeroWeights(view.tables) },
  {
    name: 'removals',
    note: () => [
      'An instance that /v1/catalog/deregister or /v1/txn removes will return when it recovers, and a live node at once. Use "tribune catalog remove" of this version to keep it out.',
    ],
  },
  {
    name: 'outages',
    find: ({ local }) => outageLimits(local?.config),
    note: ({ running }) =>
      when(
        running.hasClientAgents,
        'Without servers, a client agent will serve discovery for no longer than stored_answers.max_age, and with down_policy "deny" for acl.token_ttl.',
      ),
  },
  { name: 'leased-checks', find: ({ view, local }) => limitedLeases(view.tables, local?.config) },
  { name: 'expected-body', note: ({ local }) => lenientChecks(local?.config) },
];

const AFTER_0_4: readonly Change[] = [
  {
    name: 'mesh-default',
    find: ({ running, view, local }) => newDenials({ running, tables: view.tables, config: local?.config }),
    note: ({ running, view, local }) => possibleDenials({ running, tables: view.tables, config: local?.config }),
  },
  {
    name: 'secondaries',
    find: ({ local }) => deniedCopies(local?.config),
    note: ({ running }) =>
      when(
        running.aclReplication,
        "This datacenter's servers will apply their down_policy while the primary is away, and the anonymous token's policies even without token replication.",
      ),
  },
  {
    name: 'local-tokens',
    find: ({ view, running }) => unconfirmedLocalTokens(view.tables, running),
    note: ({ running }) =>
      when(
        running.aclReplication,
        'While its replication is broken and its primary is not upgraded, this datacenter will refuse local tokens with roles or custom policies.',
      ),
  },
  {
    name: 'agent-cache',
    find: ({ view, running }) => (hasClientsWithoutAcls(running) ? enforcedLimits(view.tables) : []),
    note: ({ running }) =>
      when(
        hasClientsWithoutAcls(running),
        'A client agent will cache at most 32 MiB. Other reads will go to a server, and fail during an outage.',
      ),
  },
  { name: 'token-limits', find: ({ view }) => limitsByToken(view.tables) },
  { name: 'overrides', find: ({ view }) => lastingOverrides(view.tables) },
  {
    name: 'environment',
    note: () => [
      'Traffic between agents and gRPC checks will ignore http_proxy, https_proxy and grpc_proxy.',
      'The memory limit will be the lowest limit of the cgroup and its parents, and instances = "auto" will fit into it.',
    ],
  },
  { name: 'records', find: ({ view }) => unconfirmedRecords(view.tables) },
  { name: 'prunes', find: ({ view }) => prunesUnderApproval(view.tables) },
  { name: 'peering-tls', find: ({ view }) => plainTextPeering(view.tables) },
  { name: 'listeners', note: ({ view }) => [...gatewaysOnOtherPorts(view.tables), ...drainedListeners(view.tables)] },
  {
    name: 'authority',
    find: ({ view, running }) => promotedAuthority(view.tables, running),
    note: ({ view }) => vaultAuthority(view.tables),
  },
  {
    name: 'grpc-health',
    note: ({ local }) =>
      when(
        local?.config && local.config.grpc.length + local.config.grpcTls.length > 0,
        'gRPC health will be NOT_SERVING without a leader. Use /healthz for liveness probes.',
      ),
  },
  {
    name: 'access-lists',
    note: ({ local }) =>
      when(
        local && !SYSTEM.hasFileModes,
        'The agent will remove Users and Everyone from the access lists of its configuration.',
      ),
  },
];

/** The changes by the last release that lacks them. */
export const AFTER: Readonly<Record<string, readonly Change[]>> = {
  '0.2.0': AFTER_0_2,
  '0.3.0': AFTER_0_3,
  '0.4.0': AFTER_0_4,
};

/** Returns the changes that some agent of the cluster has yet to get, whatever the level of the servers. */
export function changesFor({ running }: Inspected): readonly Change[] {
  const versions = [...new Set(running.versions.values())];
  const pending = Object.entries(AFTER).filter(([release]) => versions.some((version) => isAtMost(version, release)));
  return [...OF_EVERY_UPGRADE, ...pending.flatMap(([, changes]) => changes)];
}
