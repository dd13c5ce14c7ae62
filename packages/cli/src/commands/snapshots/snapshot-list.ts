import { messageOf } from '@tribune/platform/coded-error';
import { identitiesIn } from '@tribune/snapshots/encryption/age-keys';
import { savedAtMs } from '@tribune/snapshots/stores/snapshot-store';
import { CommandError } from '../../errors/command-error';
import { int } from '../../flags/flag';
import { columns } from '../../output/columns';
import { command } from '../command';
import { fileOf } from '../snapshot';
import { identityFlags } from './encryption-flags';
import { originsAt, storeAt, withStored } from './saved-snapshot';
import { ageText, contentsOf } from './snapshot-contents';

export const snapshotList = command({
  usage: 'snapshot list [options] PLACE',
  about: `  Lists the snapshots that "tribune snapshot agent" has saved, the newest first,
  with their age, the cluster that saved them, and what they hold. Each one is
  read and verified; the exit code is 1 if one is damaged, or is encrypted and
  -identity does not open it.

    $ tribune snapshot list /backups
    $ tribune snapshot list s3://bucket/consul-snapshot`,
  api: 'none',
  flags: {
    ...identityFlags,
    limit: int('How many snapshots are listed. With 0, all are. The default value is 50.', 50),
  },
  async run({ flags, args, terminal }) {
    const place = fileOf(args);
    const identities = identitiesIn(flags.identity);
    const store = await storeAt(place, terminal.env);
    if (!store) throw new CommandError(`${place} is neither a directory nor a bucket (s3://, gs://, azure://)`);
    const { clusters, unknown } = await originsAt(store);
    const all = [...clusters, { name: 'unknown', snapshots: unknown }]
      .flatMap((cluster) => cluster.snapshots.map((name) => ({ name, cluster: cluster.name })))
      .sort((a, b) => (a.name < b.name ? 1 : -1));
    if (all.length === 0) throw new CommandError(`There is no snapshot in ${place}`);
    const rows = [['Name', 'Age', 'Cluster', 'Index', 'Keys', 'Entries', 'Instances']];
    let code = 0;
    for (const { name, cluster } of flags.limit > 0 ? all.slice(0, flags.limit) : all) {
      const counts = await withStored(store, name, (path) => contentsOf(name, { path, identities })).then(
        ({ index, keys, entries, instances }) => [index, keys, entries, instances].map(String),
        (error: unknown) => {
          terminal.printError(messageOf(error));
          code = 1;
          return ['unreadable', '-', '-', '-'];
        },
      );
      rows.push([name, ageText(savedAtMs(name)), cluster, ...counts]);
    }
    terminal.print(columns(rows));
    if (all.length >= rows.length) terminal.printError(`The store has ${all.length} snapshots; -limit=0 lists all`);
    return code;
  },
});
