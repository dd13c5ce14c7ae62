import { leaf, type Group } from '../node';

export const migrate: Group = {
  kind: 'group',
  synopsis: 'Migrates a datacenter from Consul, or back',
  usage: 'migrate <subcommand> [options] [args]',
  about: `  This command has subcommands for a migration from Consul and its rollback.

  See what a running Consul needs before it is migrated:

      $ tribune migrate check /etc/consul.d

  See how Tribune would respond with its data, without risk:

      $ tribune migrate rehearse

  Hand over from the last server of Consul to those of Tribune:

      $ tribune migrate cutover

  Compare a snapshot from before the migration with the running cluster:

      $ tribune migrate verify before.snap

  Roll back with everything that was written since:

      $ tribune migrate freeze
      $ tribune migrate export rollback.snap
      $ consul snapshot restore rollback.snap`,
  commands: {
    check: leaf(
      'Inspects a running Consul before its migration',
      () => (require('./check') as typeof import('./check')).migrateCheck,
    ),
    cutover: leaf(
      'Hands the datacenter over from the last server of Consul',
      () => (require('./cutover') as typeof import('./cutover')).migrateCutover,
    ),
    export: leaf(
      'Saves the state as a snapshot that Consul restores',
      () => (require('./export') as typeof import('./export')).migrateExport,
    ),
    freeze: leaf(
      'Stops all writes for a rollback to Consul',
      () => (require('./freeze') as typeof import('./freeze')).migrateFreeze,
    ),
    rehearse: leaf(
      "Compares Consul's responses with Tribune's for the same data",
      () => (require('./rehearse') as typeof import('./rehearse')).migrateRehearse,
    ),
    verify: leaf(
      'Compares two clusters or snapshots, record by record',
      () => (require('./verify') as typeof import('./verify')).migrateVerify,
    ),
  },
};
