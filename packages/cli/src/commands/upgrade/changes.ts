/** What each version has corrected that a working setup can depend on. `npm run test:upgrade` accepts no other difference. */
import type { UpgradeInspection } from '@tribune/launcher';
import { hasTenants, LEVEL } from '@tribune/model';
import type { View } from '@tribune/state-store';
import { narrowProxyTokens } from './proxy-tokens';
import type { Running } from './running';
import { firstQuotas, matchingSubsets, zeroWeights } from './stored-findings';

export interface Inspected {
  readonly running: Running;
  readonly view: View;
  readonly local: UpgradeInspection | undefined;
}

export interface Change {
  readonly name: string;
  /** Lists what it changes in the state or the configuration. */
  readonly find?: (inspected: Inspected) => readonly string[];
  /** Says what else to know about it. */
  readonly note?: (inspected: Inspected) => readonly string[];
}

const when = (condition: unknown, line: string): readonly string[] => (condition ? [line] : []);

/** An agent that is no member now may have any version. */
function isEarly({ local, running }: Inspected): boolean {
  const name = local?.config?.nodeName ?? '';
  return running.early.has(name) || !running.members.has(name);
}

const OF_AGENT: readonly Change[] = [
  {
    name: 'configuration',
    find: ({ local }) => local?.problems.map((problem) => `The agent would not start: ${problem}`) ?? [],
    note: ({ local }) =>
      local ? (local.config?.warnings ?? []) : ['No configuration was named, so only the cluster was checked.'],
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
    note: () => [
      "A client agent's own kv_max_value_size, txn_max_req_len, rpc_rate and discovery_max_stale will also apply to the requests that it forwards.",
    ],
  },
  { name: 'proxy-tokens', find: ({ view, running }) => narrowProxyTokens(view, running) },
  {
    name: 'responses',
    note: () => [
      '/v1/health/connect and /v1/catalog/connect will ignore ?tag, and every request with an unknown datacenter will fail.',
      'The usage of a namespace without a quota will include the bytes of everything that it stores.',
    ],
  },
];

const AFTER_0_3: readonly Change[] = [
  {
    name: 'level',
    note: ({ running }) => [
      `The cluster level will rise to ${LEVEL}. To be able to go back, hold it with max_cluster_level = ${running.level}.`,
    ],
  },
  { name: 'quotas', note: ({ view }) => firstQuotas(view) },
  {
    name: 'locks',
    note: ({ view }) =>
      when(hasTenants(view.tables), 'A full namespace will have some room beyond its quota for sessions and locks.'),
  },
  {
    name: 'proxy-config',
    note: () => [
      'Keys with capital letters in the Config of proxies and of proxy-defaults, such as Protocol, will take effect.',
    ],
  },
  { name: 'weights', find: ({ view }) => zeroWeights(view.tables) },
  {
    name: 'removals',
    note: () => [
      'An instance that /v1/catalog/deregister or /v1/txn removes will return when it recovers, and a live node at once. Use "tribune catalog remove" of this version to keep it out.',
    ],
  },
  {
    name: 'outages',
    note: () => [
      'Without servers, a client agent will serve discovery for no longer than stored_answers.max_age, and with down_policy "deny" for acl.token_ttl.',
    ],
  },
  {
    name: 'leased-checks',
    find({ view, local }) {
      const { allowed_networks: allowed = [], denied_networks: denied = [] } =
        local?.config?.keys.external_checks ?? {};
      const hasLeases = [...view.tables.services.rows()].some(({ lease }) => lease);
      return when(
        hasLeases && allowed.length + denied.length > 0,
        'The networks of external_checks will also limit the checks of leased instances. Make sure that they admit them.',
      );
    },
  },
];

/** The level of 0.3.0. */
const THIRD_LEVEL = 6;

/** Returns the changes that some agent of the cluster has yet to get. */
export const changesFor = ({ running }: Inspected): readonly Change[] => [
  ...OF_AGENT,
  ...(running.early.size > 0 ? AFTER_0_2 : []),
  ...(running.early.size > 0 || running.level <= THIRD_LEVEL ? AFTER_0_3 : []),
];
