import { leaf, type Group } from '../node';

const raft: Group = {
  kind: 'group',
  synopsis: 'Shows and changes the Raft configuration',
  usage: 'operator raft <subcommand> [options]',
  about: `  The Raft operator command is used to interact with the Raft subsystem. It can
  show the Raft peers or, in rare cases, recover quorum by removing invalid
  peers.`,
  commands: {
    'list-peers': leaf(
      'Display the current Raft peer configuration',
      () => (require('./raft') as typeof import('./raft')).raftListPeers,
    ),
    recover: leaf(
      'Discard the end of the log of a stopped server',
      () => (require('./raft-recover') as typeof import('./raft-recover')).raftRecover,
    ),
    'remove-peer': leaf(
      'Remove a server from the Raft configuration',
      () => (require('./raft') as typeof import('./raft')).raftRemovePeer,
    ),
    servers: leaf(
      'Display the log and the disk of each server',
      () => (require('./raft-servers') as typeof import('./raft-servers')).raftServers,
    ),
    terms: leaf(
      'Display who has led, since when and why',
      () => (require('./raft-terms') as typeof import('./raft-terms')).raftTerms,
    ),
    'transfer-leader': leaf(
      'Transfer leadership to a new server',
      () => (require('./raft') as typeof import('./raft')).raftTransferLeader,
    ),
  },
};

const autopilot: Group = {
  kind: 'group',
  synopsis: 'Shows and changes the Autopilot configuration',
  usage: 'operator autopilot <subcommand> [options]',
  about: `  The Autopilot operator command is used to interact with the Autopilot
  subsystem. It can view or modify the current configuration.`,
  commands: {
    'get-config': leaf(
      'Display the current Autopilot configuration',
      () => (require('./autopilot-config') as typeof import('./autopilot-config')).autopilotGetConfig,
    ),
    'set-config': leaf(
      'Modify the current Autopilot configuration',
      () => (require('./autopilot-config') as typeof import('./autopilot-config')).autopilotSetConfig,
    ),
    state: leaf(
      'Display the current Autopilot state',
      () => (require('./autopilot-state') as typeof import('./autopilot-state')).autopilotState,
    ),
  },
};

const usage: Group = {
  kind: 'group',
  synopsis: 'Provides cluster-level usage information',
  usage: 'operator usage <subcommand> [options] [args]',
  about: `  This command has subcommands for displaying usage information. The subcommands
  default to working with services registered with the local datacenter.`,
  commands: {
    instances: leaf(
      'Display service instance usage information',
      () => (require('./usage') as typeof import('./usage')).usageInstances,
    ),
  },
};

const feature: Group = {
  kind: 'group',
  synopsis: 'Shows and changes the feature gates of the datacenter',
  usage: 'operator feature <subcommand> [options]',
  about: `  Feature gates switch features on that change what existing configuration does.
  All of them are off until an operator opens them.`,
  commands: {
    get: leaf('Display one feature gate', () => (require('./feature') as typeof import('./feature')).featureGet),
    list: leaf('Display all feature gates', () => (require('./feature') as typeof import('./feature')).featureList),
    set: leaf('Open or close a feature gate', () => (require('./feature') as typeof import('./feature')).featureSet),
  },
};

const gossip: Group = {
  kind: 'group',
  synopsis: 'Shows how members watch each other',
  usage: 'operator gossip <subcommand> [options]',
  about: `  The gossip operator command shows how an agent came to know that a member has
  failed.`,
  commands: {
    log: leaf(
      'Display failed probes, suspicions, failures, joins and leaves',
      () => (require('./gossip-log') as typeof import('./gossip-log')).gossipLog,
    ),
  },
};

const tenancySwitch = () => require('./tenancy') as typeof import('./tenancy');

const tenancy: Group = {
  kind: 'group',
  synopsis: 'Enables namespaces and admin partitions',
  usage: 'operator tenancy <subcommand> [options]',
  about: `  Namespaces and admin partitions are disabled until an operator enables them for
  the cluster. All existing data is then in the namespace "default".

      $ tribune operator tenancy enable`,
  commands: {
    disable: leaf('Disable namespaces and admin partitions', () => tenancySwitch().tenancyDisable),
    enable: leaf('Enable namespaces and admin partitions', () => tenancySwitch().tenancyEnable),
    show: leaf('Display whether namespaces and admin partitions are enabled', () => tenancySwitch().tenancyShow),
  },
};

const components = leaf(
  'Display the state and the version of components that run apart',
  () => (require('./components') as typeof import('./components')).components,
);

const replication: Group = {
  kind: 'group',
  synopsis: 'Resumes replication from another datacenter',
  usage: 'operator replication <subcommand> [options]',
  about: `  Replication pauses when its source has become another cluster, for example
  because its servers have started empty.`,
  commands: {
    resume: leaf(
      'Accept the cluster that has replaced a source',
      () => (require('./replication') as typeof import('./replication')).replicationResume,
    ),
  },
};

export const operator: Group = {
  kind: 'group',
  synopsis: 'Provides cluster-level tools for operators',
  usage: 'operator <subcommand> [options]',
  about: `  Provides cluster-level tools for operators, such as interacting with the Raft
  subsystem. NOTE: Use this command with extreme caution, as improper use could
  lead to an outage and even loss of data.

  Requests are forwarded to the leader if required, so this can be run against
  any agent of a cluster.`,
  commands: { autopilot, components, feature, gossip, raft, replication, tenancy, usage },
};
