import { ACL_KINDS, envoyCodeIn, policyOf } from '@tribune/acl';
import { entryOf, serviceDefaults, serviceRouter } from '@tribune/config-entry';
import { withoutCredentials, type HealthCheck } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { readable } from '@tribune/tenancy';
import { resolversThatMatchMeta } from './matching-subsets';
import { guardedPaths, invertedDenials } from './request-rules';

/** Something that works with Consul, and that a deliberate difference can turn into an outage. */
interface Habit {
  readonly effect: string;
  /** Returns the names of the objects that show the habit. */
  readonly find: (tables: ReadTables) => readonly string[];
}

type ServiceRouter = typeof serviceRouter.type.zero;

const NAMED_MAX = 5;
/** This is the default of `limits.grpc_max_conns_per_client`. */
const PROXIES_PER_NODE_MAX = 100;

const HABITS: readonly Habit[] = [
  {
    effect: 'Lua, Wasm and raw Envoy JSON need a token with mesh:write, or acl.enable_service_envoy_overrides',
    find: envoyOverrides,
  },
  {
    effect: `more than ${PROXIES_PER_NODE_MAX} proxies on one address need a higher limits.grpc_max_conns_per_client`,
    find: ({ nodes, services }) =>
      [...nodes.rows()]
        .map(({ node }) => node)
        .filter((node) => services.onNode(node).filter(({ kind }) => kind).length > PROXIES_PER_NODE_MAX),
  },
  {
    effect: '"Deny" with capitals denies, also where Consul ignores it',
    find: ({ entries }) =>
      entries
        .ofKind(ACL_KINDS.policy)
        .map(policyOf)
        .filter(({ Rules }) => Rules.match(/"deny"/gi)?.some((word) => word !== '"deny"'))
        .map(({ Name }) => Name),
  },
  {
    effect: 'a rewrite to "/" after an exact path takes effect, whereas Consul leaves the path',
    find: ({ entries }) =>
      entries
        .ofKind(serviceRouter.kind)
        .filter((row) => rewritesExactPath(entryOf(row) as ServiceRouter))
        .map(({ name }) => name),
  },
  { effect: '"matches" in a subset is false for the instances that lack its key', find: resolversThatMatchMeta },
  { effect: 'rules for paths make proxies change "//" and "%2F" in a path to "/"', find: guardedPaths },
  { effect: 'a denial with an inverted header also denies requests without that header', find: invertedDenials },
  {
    effect: "a check's headers, body and credentials in its URL are masked for tokens that may not write it",
    find: checksWhere((check) => withoutCredentials(check) !== check),
  },
  {
    effect: 'a Docker check turns critical after its timeout, which is 30 s by default',
    find: checksWhere(({ type }) => type === 'docker'),
  },
  {
    effect: 'an alias check turns critical if its node does not exist',
    find: checksWhere(({ type, output }) => type === 'alias' && output === 'No checks found.'),
  },
  {
    effect: 'registering again with replace-existing-checks does not end maintenance',
    find: checksWhere(({ type, serviceId }) => type === 'maintenance' && serviceId !== ''),
  },
];

/** No state shows whether a program relies on these differences. */
export const UNSEEN_HABITS: readonly string[] = [
  'once all servers enforce ACLs or default deny, their files cannot weaken that without "acl mode"',
  'a deleted initial_management token is not created again',
  '"operator raft remove-peer" needs -force to end the quorum',
  'a cluster that restores its own snapshot keeps its sessions, locks and CA, and without -acls also its ACL objects',
  'a datacenter with objects of its own becomes a secondary only after "operator replication resume"',
  'DELETE /v1/kv with ?recurse=false deletes one key, and not the prefix',
  'a transaction that writes gets 413 if it would return more than 4,096 results or 3 MiB',
  'the catalog refuses an instance whose tags, repeated for each of its checks, exceed 4 MiB',
  'a new peering beyond loopback needs ports.grpc_tls, or peering.allow_unencrypted in both clusters',
  'the history keeps overwritten and deleted values, except below journal.exclude_prefixes',
  'the command of "lock" ends when that process is killed',
  '"matches" in a filter is false for a key that a map lacks',
  'an SRV response that is cut for its size sets TC, so open the DNS port for TCP, or set dns_config.enable_truncate = false',
  'tokens from "acl set-agent-token" outlast restarts and reloads, unless acl.enable_token_persistence is false',
  '"kv export" fails if ACLs hide some of the keys, unless it gets -allow-partial',
  '"connect ca set-config" refuses unknown keys, and those of another provider',
  'a rotation of the root with -force-without-cross-signing ends the trust in all former roots at once',
  'with ACLs, a check that another machine or a pod registers reaches loopback and link-local addresses only if external_checks.allowed_networks lists them',
  "a load balancer's OPTIONS check gets the health's status instead of 200, and with ACLs needs a token",
  'an HTTP check is critical if the body of its response hangs or breaks off before it has filled the output',
  'with enable_agent_tls_for_checks, checks use the files of tls.https if tls.internal_rpc has no certificate',
  "a check's thresholds count from its first result and for a script's timeout, so a new instance needs all of success_before_passing",
  'a reload or a restart gives a TTL check no new TTL',
  'a new check runs within five seconds, and more often than its interval until it succeeds',
  'a prepared query that finds no instances fails if a datacenter of its failover is unknown or does not respond',
  "a watch's HTTP handler is called again if it cannot be reached, or responds with 502, 503 or 504",
  'a browser without a token needs the public name of an HTTP port in http_config.allowed_hosts',
];

/** Returns one warning for each habit that the state shows. */
export const habitsIn = (tables: ReadTables): readonly string[] =>
  HABITS.flatMap(({ effect, find }) => {
    const names = [...new Set(find(tables))].map(readable);
    const more = names.length > NAMED_MAX ? ` and ${names.length - NAMED_MAX} more` : '';
    return names.length === 0 ? [] : [`${effect}: ${names.slice(0, NAMED_MAX).join(', ')}${more}`];
  });

function checksWhere(holds: (check: HealthCheck) => boolean): Habit['find'] {
  return ({ checks }) => [...checks.rows()].filter(holds).map(({ checkId }) => checkId);
}

function envoyOverrides({ entries, services }: ReadTables): readonly string[] {
  if (entries.ofKind(ACL_KINDS.policy).length === 0) return [];
  return [
    ...[...services.rows()].filter(({ proxy }) => envoyCodeIn(proxy)).map(({ service }) => service),
    ...entries
      .ofKind(serviceDefaults.kind)
      .filter((row) => envoyCodeIn(entryOf(row)))
      .map(({ name }) => name),
  ];
}

const rewritesExactPath = ({ Routes }: ServiceRouter): boolean =>
  (Routes ?? []).some(
    ({ Match, Destination }) => Destination?.PrefixRewrite === '/' && Boolean(Match?.HTTP?.PathExact),
  );
