import type * as CatalogApiModule from '@tribune/catalog-api';
import type * as LauncherModule from '@tribune/launcher';
import { text } from '../../flags/flag';
import { linesOf } from '../../output/printable';
import { command } from '../command';
import { stateOfCluster, stateOfFile } from './datacenter-state';
import { blockersOf, locksOf, warningsOf, type Inspected } from './findings';
import { inspectCluster } from './running-cluster';
import { section } from './section';
import { datacenterOrder, stepsFor } from './steps';
import { habitsIn, UNSEEN_HABITS } from './habits';

const BLOCKED = 2;

export const migrateCheck = command({
  usage: 'migrate check [options] [FILE_OR_DIRECTORY...]',
  about: `  Inspects a running Consul datacenter and the configuration files of one of its
  agents, and changes nothing. It prints what Tribune does not support or would
  not import, who holds locks, the order of the datacenters, and the steps for
  this cluster. With ACLs, it needs a management token. If Vault or AWS is the
  CA, it signs a trial certificate, so run the command on a server.

    $ tribune migrate check /etc/consul.d

  To check a file that "consul snapshot save" wrote instead of the cluster:

    $ tribune migrate check -snapshot=backup.snap

  Returns 0 if nothing blocks the migration, 2 if something does, and 1 after an
  error.`,
  api: 'server',
  flags: {
    snapshot: text('Check this snapshot instead of the running cluster.', '', 'file'),
    user: text(
      'The user that will run Tribune, and must be able to use the files that the configuration names.',
      'tribune',
    ),
  },
  async run({ flags, args, terminal, client }) {
    const isRunning = flags.snapshot === '';
    const { inspectAuthority, inspectConfig } = require('@tribune/launcher') as typeof LauncherModule;
    const state = await (isRunning ? stateOfCluster(client()) : stateOfFile(flags.snapshot));
    const cluster = isRunning ? await inspectCluster(client()) : undefined;
    const config = args.length > 0 ? inspectConfig(args, flags.user) : undefined;
    // A secondary gets its CA from the primary, whatever provider it names.
    const isSecondary = config?.agent?.isSecondary || cluster?.primary !== cluster?.datacenter;
    const authority = isSecondary ? undefined : await inspectAuthority(state, config?.agent, flags.user);
    const objects = await (require('@tribune/catalog-api') as typeof CatalogApiModule).unusableObjects(state.tables);
    const inspected: Inspected = { state, cluster, config, authority, objects };
    const blockers = blockersOf(inspected);
    const verdict = blockers.length === 0 ? 'Ready to migrate' : 'Not ready to migrate: resolve the blockers first';
    terminal.print(linesOf([...reportOf(inspected, blockers), verdict]));
    return blockers.length === 0 ? 0 : BLOCKED;
  },
});

function reportOf(inspected: Inspected, blockers: readonly string[]): readonly string[] {
  const { state, cluster, authority, objects } = inspected;
  const { kv, sessions, nodes, services } = state.tables;
  const order = cluster ? datacenterOrder(cluster) : [];
  return [
    `State at index ${state.index}: keys: ${kv.size}, sessions: ${sessions.size}, nodes: ${nodes.size}, service instances: ${services.size}`,
    '',
    ...section('Blockers', blockers),
    ...section('Warnings', [
      ...warningsOf(inspected),
      ...(authority?.warnings ?? []),
      ...objects.warnings,
      ...habitsIn(state.tables),
    ]),
    ...section('Check in your own programs', UNSEEN_HABITS),
    ...section('Locks', locksOf(state.tables)),
    ...section('Order of datacenters', order.length > 1 ? numbered(order) : []),
    ...section('Steps', cluster ? numbered(stepsFor(cluster)) : []),
  ];
}

const numbered = (lines: readonly string[]): readonly string[] => lines.map((line, at) => `${at + 1}. ${line}`);
