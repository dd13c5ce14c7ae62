import { runSnapshotAgent } from '@tribune/snapshots/schedule/snapshot-agent';
import { expectArguments } from '../../errors/command-error';
import { command } from '../command';
import { scheduleFlags, settingFlags } from './schedule-flags';

export const snapshotAgent = command({
  usage: 'snapshot agent [options]',
  about: `  Saves a snapshot of the servers every hour, checks that it can be read, and
  keeps the last 30. Several of these commands may run: one of them works, and
  another one takes over when it fails. The service "consul-snapshot" has a
  check that becomes critical when a snapshot is missing.

  Into a directory:

      $ tribune snapshot agent -local-path=/backups

  Into a bucket of an S3-compatible store:

      $ tribune snapshot agent -aws-s3-bucket=backups \\
          -aws-s3-endpoint=https://s3.example.com -aws-s3-force-path-style

  Restore the newest one:

      $ tribune snapshot restore /backups`,
  api: 'server',
  flags: scheduleFlags,
  async run({ flags, args, terminal }) {
    expectArguments(args);
    const named = Object.keys(settingFlags) as (keyof typeof settingFlags)[];
    const settings = named.map((name) => [settingFlags[name].place, flags[name]] as const);
    await runSnapshotAgent({ ...flags, settings }, terminal);
    return 0;
  },
});
