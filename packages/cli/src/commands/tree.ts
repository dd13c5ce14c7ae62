import { acl } from './acl/group';
import { cluster } from './cluster/group';
import { config } from './config/group';
import { connect } from './connect/group';
import { intention } from './intention/group';
import { lease } from './lease/group';
import { migrate } from './migrate/group';
import { leaf, type Group } from './node';
import { operator } from './operator/group';
import { peering } from './peering/group';
import { services } from './services/group';
import { namespace, partition } from './tenancy/group';
import { tls } from './tls/group';
import { troubleshoot } from './troubleshoot/group';
import { upgrade } from './upgrade/group';

export { manualOf, type Group, type Leaf } from './node';

const launcher = () => require('@tribune/launcher') as typeof import('@tribune/launcher');

const kv: Group = {
  kind: 'group',
  synopsis: 'Interact with the key-value store',
  usage: 'kv <subcommand> [options] [args]',
  about: `  This command has subcommands for interacting with the key-value store. Here
  are some simple examples.

  Create or update the key named "redis/config/connections" with the value "5":

      $ tribune kv put redis/config/connections 5

  Read this value back:

      $ tribune kv get redis/config/connections

  Or get detailed key information:

      $ tribune kv get -detailed redis/config/connections

  Finally, delete the key:

      $ tribune kv delete redis/config/connections`,
  commands: {
    delete: leaf(
      'Removes data from the KV store',
      () => (require('./kv/delete') as typeof import('./kv/delete')).kvDelete,
    ),
    diff: leaf('Compares two versions of a key', () => (require('./kv/diff') as typeof import('./kv/diff')).kvDiff),
    export: leaf(
      'Exports a tree from the KV store as JSON',
      () => (require('./kv/export-import') as typeof import('./kv/export-import')).kvExport,
    ),
    get: leaf(
      'Retrieves or lists data from the KV store',
      () => (require('./kv/get') as typeof import('./kv/get')).kvGet,
    ),
    history: leaf(
      'Lists the versions of a key',
      () => (require('./kv/history') as typeof import('./kv/history')).kvHistory,
    ),
    import: leaf(
      'Imports a tree stored as JSON to the KV store',
      () => (require('./kv/export-import') as typeof import('./kv/export-import')).kvImport,
    ),
    put: leaf('Sets or updates data in the KV store', () => (require('./kv/put') as typeof import('./kv/put')).kvPut),
    replicate: leaf(
      'Replicates keys from another datacenter once',
      () => (require('./kv/replicate') as typeof import('./kv/replicate')).kvReplicate,
    ),
    restore: leaf(
      'Rolls keys back to an earlier version',
      () => (require('./kv/restore') as typeof import('./kv/restore')).kvRestore,
    ),
    propose: leaf(
      'Proposes a value for approval or a canary rollout',
      () => (require('./kv/changes') as typeof import('./kv/changes')).kvPropose,
    ),
    approve: leaf(
      'Approves a proposed change of a key',
      () => (require('./kv/changes') as typeof import('./kv/changes')).kvApprove,
    ),
    changes: leaf(
      'Lists pending proposals and canary rollouts',
      () => (require('./kv/changes') as typeof import('./kv/changes')).kvChanges,
    ),
    release: leaf(
      'Releases a canary value to all clients',
      () => (require('./kv/changes') as typeof import('./kv/changes')).kvRelease,
    ),
    withdraw: leaf(
      'Withdraws a proposal, or rolls back a canary value',
      () => (require('./kv/changes') as typeof import('./kv/changes')).kvWithdraw,
    ),
    purge: leaf('Erases the history of keys', () => (require('./kv/purge') as typeof import('./kv/purge')).kvPurge),
    watchers: leaf(
      'Lists the clients that wait for changes of a key',
      () => (require('./kv/watchers') as typeof import('./kv/watchers')).kvWatchers,
    ),
  },
};

const catalog: Group = {
  kind: 'group',
  synopsis: 'Interact with the catalog',
  usage: 'catalog <subcommand> [options] [args]',
  about: `  This command has subcommands for interacting with the catalog of the whole
  datacenter. The catalog should not be confused with the agent, although the
  APIs and responses may be similar.

  List all datacenters:

      $ tribune catalog datacenters

  List all nodes:

      $ tribune catalog nodes

  List all services:

      $ tribune catalog services

  Take a node out of service:

      $ tribune catalog drain -enable -node=web-3`,
  commands: {
    datacenters: leaf(
      'Lists all known datacenters',
      () => (require('./catalog/datacenters') as typeof import('./catalog/datacenters')).catalogDatacenters,
    ),
    drain: leaf(
      'Stops new requests to a service instance or a node',
      () => (require('./catalog/drain') as typeof import('./catalog/drain')).catalogDrain,
    ),
    maint: leaf(
      'Controls maintenance of a service instance or a node',
      () => (require('./catalog/maint') as typeof import('./catalog/maint')).catalogMaint,
    ),
    nodes: leaf(
      'Lists all nodes in the given datacenter',
      () => (require('./catalog/nodes') as typeof import('./catalog/nodes')).catalogNodes,
    ),
    remove: leaf(
      'Removes a service instance or a node',
      () => (require('./catalog/remove') as typeof import('./catalog/remove')).catalogRemove,
    ),
    services: leaf(
      'Lists all registered services in a datacenter',
      () => (require('./catalog/services') as typeof import('./catalog/services')).catalogServices,
    ),
    weight: leaf(
      'Sets the weight of service instances',
      () => (require('./catalog/weight') as typeof import('./catalog/weight')).catalogWeight,
    ),
  },
};

const health: Group = {
  kind: 'group',
  synopsis: 'Explains missing instances, and shows the health history',
  usage: 'health <subcommand> [options] [args]',
  about: `  This command has subcommands for the health of services and nodes.

  Show when the checks of a service failed, and what they said:

      $ tribune health history web

  Find out why an instance is missing from HTTP or DNS responses:

      $ tribune health explain web`,
  commands: {
    explain: leaf(
      "Explains which responses include a service's instances",
      () => (require('./health/explain') as typeof import('./health/explain')).healthExplain,
    ),
    history: leaf(
      'Shows past failures of a service or node',
      () => (require('./health/history') as typeof import('./health/history')).healthHistory,
    ),
  },
};

const snapshot: Group = {
  kind: 'group',
  synopsis: 'Saves, restores and inspects snapshots of the servers',
  usage: 'snapshot <subcommand> [options] [args]',
  about: `  This command has subcommands for saving, restoring, and inspecting the state
  of the servers for disaster recovery. These are atomic, point-in-time
  snapshots which include key/value entries, service catalog and sessions.

  Create a snapshot:

      $ tribune snapshot save backup.snap

  Restore a snapshot:

      $ tribune snapshot restore backup.snap

  Inspect a snapshot:

      $ tribune snapshot inspect backup.snap

  Save one every hour, and keep the last 30:

      $ tribune snapshot agent -local-path=/backups`,
  commands: {
    agent: leaf(
      'Saves snapshots at intervals',
      () => (require('./snapshots/snapshot-agent') as typeof import('./snapshots/snapshot-agent')).snapshotAgent,
    ),
    decode: leaf(
      'Decodes the binary',
      () => (require('./snapshot-decode') as typeof import('./snapshot-decode')).snapshotDecode,
    ),
    inspect: leaf(
      'Displays information about a snapshot file',
      () => (require('./snapshot-inspect') as typeof import('./snapshot-inspect')).snapshotInspect,
    ),
    list: leaf(
      'Lists the snapshots in a directory or bucket',
      () => (require('./snapshots/snapshot-list') as typeof import('./snapshots/snapshot-list')).snapshotList,
    ),
    restore: leaf(
      'Restores snapshot of server state',
      () => (require('./snapshot-restore') as typeof import('./snapshot-restore')).snapshotRestore,
    ),
    save: leaf(
      'Saves snapshot of server state',
      () => (require('./snapshot') as typeof import('./snapshot')).snapshotSave,
    ),
  },
};

/** All commands. */
export const commands: Group['commands'] = {
  acl,
  agent: {
    kind: 'delegated',
    synopsis: 'Runs a Tribune agent',
    manual: () => (require('@tribune/config') as typeof import('@tribune/config')).agentManual(),
    run: (argv, terminal) => (require('./agent') as typeof import('./agent')).runAgent(argv, terminal),
  },
  apply: leaf(
    'Writes the objects of a directory: all, or none',
    () => (require('./directory/apply') as typeof import('./directory/apply')).apply,
  ),
  catalog,
  cluster,
  config,
  connect,
  debug: leaf(
    'Records a debugging archive for operators',
    () => (require('./debug/debug') as typeof import('./debug/debug')).debug,
  ),
  discover: leaf(
    'Prints the addresses that cloud auto-join finds',
    () => (require('./discover') as typeof import('./discover')).discover,
  ),
  event: leaf('Fire a new event', () => (require('./event') as typeof import('./event')).event),
  events: leaf(
    'Shows what has changed and who did it',
    () => (require('./events/events') as typeof import('./events/events')).events,
  ),
  exec: leaf('Executes a command on Consul nodes', () => (require('./exec/exec') as typeof import('./exec/exec')).exec),
  export: leaf(
    'Writes a directory for plan and apply from the cluster',
    () => (require('./directory/export') as typeof import('./directory/export')).exportDirectory,
  ),
  'force-leave': leaf(
    'Forces a member of the cluster to enter the "left" state',
    () => (require('./members') as typeof import('./members')).forceLeave,
  ),
  health,
  import: leaf(
    'Imports the state of a Consul datacenter',
    () => (require('./import') as typeof import('./import')).importConsul,
  ),
  info: leaf(
    'Provides debugging information for operators.',
    () => (require('./local-agent') as typeof import('./local-agent')).info,
  ),
  intention,
  join: leaf('Tell the agent to join a cluster', () => (require('./members') as typeof import('./members')).join),
  keygen: leaf('Generates a new encryption key', () => (require('./keyring') as typeof import('./keyring')).keygen),
  keyring: leaf(
    'Manages gossip layer encryption keys',
    () => (require('./keyring') as typeof import('./keyring')).keyring,
  ),
  kv,
  lease,
  leave: leaf(
    'Gracefully leaves the cluster and shuts down',
    () => (require('./local-agent') as typeof import('./local-agent')).leave,
  ),
  lock: leaf('Execute a command holding a lock', () => (require('./lock/lock') as typeof import('./lock/lock')).lock),
  login: leaf(
    'Login to Consul using an auth method',
    () => (require('./login/login') as typeof import('./login/login')).login,
  ),
  logout: leaf(
    'Destroy a Consul token created with login',
    () => (require('./login/logout') as typeof import('./login/logout')).logout,
  ),
  maint: leaf(
    'Controls node or service maintenance mode',
    () => (require('./maint') as typeof import('./maint')).maint,
  ),
  mcp: leaf('Answers questions of AI assistants', () => (require('./mcp') as typeof import('./mcp')).mcp),
  members: leaf('Lists the members of a cluster', () => (require('./members') as typeof import('./members')).members),
  migrate,
  monitor: leaf(
    'Stream logs from an agent',
    () => (require('./local-agent') as typeof import('./local-agent')).monitor,
  ),
  namespace,
  operator,
  partition,
  peering,
  plan: leaf(
    'Validates a directory, and shows what applying it would change',
    () => (require('./directory/plan') as typeof import('./directory/plan')).plan,
  ),
  reload: leaf(
    'Triggers the agent to reload configuration files',
    () => (require('./local-agent') as typeof import('./local-agent')).reload,
  ),
  rtt: leaf('Estimates network round trip time between nodes', () => (require('./rtt') as typeof import('./rtt')).rtt),
  search: leaf(
    'Searches for a string in keys, values, services, nodes and metadata',
    () => (require('./search') as typeof import('./search')).search,
  ),
  services,
  snapshot,
  status: leaf(
    'Shows whether all is well with the cluster',
    () => (require('./status/status') as typeof import('./status/status')).status,
  ),
  tls,
  top: leaf('Lists the clients that cost the servers most', () => (require('./top') as typeof import('./top')).top),
  troubleshoot,
  upgrade,
  validate: {
    kind: 'delegated',
    synopsis: 'Validate config files/directories',
    manual: () => launcher().validateManual,
    run: (argv) => launcher().runValidate(argv),
  },
  version: leaf('Prints the version', () => (require('./version') as typeof import('./version')).version),
  watch: leaf(
    'Watch for changes in the cluster',
    () => (require('./watch/watch') as typeof import('./watch/watch')).watch,
  ),
};
