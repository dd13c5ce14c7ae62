import { Readable } from 'node:stream';
import { CommandError, withContext } from '../errors/command-error';
import { toggle } from '../flags/flag';
import { command } from './command';
import { fileOf } from './snapshot';
import { checkReadable } from './snapshots/snapshot-file';

export const importConsul = command({
  usage: 'import [options] FILE|DATA_DIR',
  about: `  Imports the state of a Consul datacenter: keys, sessions, the catalog, prepared
  queries, configuration entries, access tokens with their policies and roles,
  and the certificate authority. The state of the whole datacenter is replaced
  at once: from then on Consul's tokens are valid, and no others.

  From a snapshot that "consul snapshot save" wrote:

    $ tribune import backup.snap

  A snapshot of Consul Enterprise keeps its namespaces and admin partitions.

  From the data_dir of a server that was stopped:

    $ tribune import /opt/consul

  Objects that Tribune does not support yet are named, and nothing is changed.
  To import everything else:

    $ tribune import -partial backup.snap`,
  api: 'server',
  flags: { partial: toggle('Leave out what is not supported yet.') },
  async run({ flags, args, terminal, client }) {
    const path = fileOf(args);
    await checkReadable(path);
    const { listOfCounts, readConsulState } = require('@tribune/consul-data') as typeof import('@tribune/consul-data');
    const { index, contents, unsupported, unverified, hasTenants, inferred, archive } = await withContext(
      'Error reading the state of Consul',
      () => readConsulState(path),
    );
    if (unsupported.size > 0 && !flags.partial) {
      throw new CommandError(
        `Nothing was imported. These objects are not supported yet: ${listOfCounts(unsupported)}\n` +
          'Use -partial to import everything else',
      );
    }
    await withContext('Error importing the state of Consul', () =>
      client().tell('PUT /v1/snapshot', flags.partial ? { partial: true } : {}, {
        body: Readable.from(archive(), { objectMode: false }),
      }),
    );
    terminal.print(`Imported the state of Consul at index ${index}: ${listOfCounts(contents) || 'nothing'}`);
    if (unsupported.size > 0) terminal.print(`Left out: ${listOfCounts(unsupported)}`);
    if (unverified.size > 0) terminal.print(`${UNVERIFIED}: ${listOfCounts(unverified)}`);
    if (hasTenants) terminal.print('Namespaces and admin partitions are now enabled');
    if (inferred.length > 0) terminal.print(`${INFERRED}: ${inferred.join(', ')}`);
    return 0;
  },
});

const UNVERIFIED =
  "Consul's log does not say which writes it rejected, and its newest snapshot is older than these. They were\n" +
  "replayed by Consul's rules, but could not be verified";

const INFERRED =
  'These tenants were inferred from the objects in them. Set their descriptions, metadata and ACL defaults again';
