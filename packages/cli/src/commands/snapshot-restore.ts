import { stat } from 'node:fs/promises';
import type { HttpClient } from '@tribune/agent-client/http-client';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { addressOf } from '@tribune/http-api/address';
import { counted } from '@tribune/snapshots/download';
import { CommandError, withContext } from '../errors/command-error';
import { toggle } from '../flags/flag';
import { messageFlag } from '../flags/message-flag';
import { columns } from '../output/columns';
import { withProgress } from '../terminal/progress';
import type { Terminal } from '../terminal/terminal';
import { command } from './command';
import { withSnapshotOf } from './snapshot';
import { identityFlags } from './snapshots/encryption-flags';
import { openSnapshot, type SnapshotFile } from './snapshots/snapshot-file';

type Report = AnswerOf<HttpApi['POST /v1/snapshot/plan']>;

interface Choice {
  readonly acls: boolean;
  readonly 'dry-run': boolean;
}

const NO_PLANS =
  'Error: this agent cannot preview a restore, which would replace everything, including sessions, locks and tokens';
const NO_REPORT = 'This agent keeps nothing in a restore: sessions, locks and tokens are now those of the snapshot.';

export const snapshotRestore = command({
  usage: 'snapshot restore [options] FILE',
  about: `  Restores an atomic, point-in-time snapshot of the state of the servers which
  includes key/value entries, service catalog and sessions.

  The data of the whole datacenter is replaced at once by that of the file. The
  file is checked first: a damaged one changes nothing.

  The cluster that has saved the snapshot keeps its present sessions, locks, ACL
  objects, peerings and certificate authority. Any other cluster gets everything
  from the file. The command prints what it changes and what it keeps.

  To restore a snapshot from the file "backup.snap":

    $ tribune snapshot restore backup.snap

  To see what that would do, and change nothing:

    $ tribune snapshot restore -dry-run backup.snap

  To restore the newest one that "tribune snapshot agent" has saved (snapshots
  of a rebuilt cluster that is still empty are skipped):

    $ tribune snapshot restore /backups
    $ tribune snapshot restore s3://bucket/consul-snapshot

  The variables AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION and
  AWS_S3_ENDPOINT say how to reach the bucket.

  This command decrypts an encrypted snapshot, so the servers never get the key:

    $ tribune snapshot restore -identity=key.txt backup.snap`,
  api: 'server',
  flags: {
    ...messageFlag,
    ...identityFlags,
    acls: toggle(
      'Also restore the tokens, policies, roles, auth methods and binding rules in the cluster that has saved the snapshot. Deleted tokens then work again, and newer ones stop working.',
    ),
    'dry-run': toggle('Print what the restore would change and keep, and change nothing.'),
  },
  async run({ flags, args, terminal, client }) {
    await withSnapshotOf(args, flags.identity, terminal, async (file, name) => {
      const report = await withContext('Error restoring snapshot', () => upload(client(), file, flags, terminal));
      if (report) terminal.print(`${reportText(report, flags)}\n`);
      else terminal.printError(NO_REPORT);
      const snapshot = name === undefined ? 'snapshot' : `snapshot ${name}`;
      terminal.print(flags['dry-run'] ? `Dry run: ${snapshot} was not restored` : `Restored ${snapshot}`);
    });
    return 0;
  },
});

/** Consul restores a snapshot without a report. */
async function upload(
  client: HttpClient,
  file: SnapshotFile,
  choice: Choice,
  terminal: Terminal,
): Promise<Report | undefined> {
  const { read, isEncrypted } = await openSnapshot(file);
  const { size: total } = await stat(file.path);
  // Damage is found before the servers hear of the restore.
  if (isEncrypted) for await (const piece of read()) void piece;
  const query = choice.acls ? ({ acls: true } as const) : {};
  const request = choice['dry-run']
    ? { ...addressOf('POST /v1/snapshot/plan', query), accepts: [404] }
    : addressOf('PUT /v1/snapshot', { ...query, report: true });
  const title = choice['dry-run'] ? 'Comparing' : 'Restoring';
  const { status, body } = await withProgress(terminal, { title, unit: 'bytes', total }, (advance) =>
    client.request({ ...request, body: counted(read(), advance) }),
  );
  if (status === 404) throw new CommandError(NO_PLANS);
  return body.length === 0 ? undefined : (JSON.parse(body.toString()) as Report);
}

function reportText({ SameCluster, Records }: Report, { acls }: Choice): string {
  const origin = SameCluster
    ? `The snapshot comes from this cluster. Sessions, locks, ${acls ? '' : 'ACL objects, '}peerings and the CA stay as they are.`
    : 'The snapshot comes from another cluster. It replaces everything, including sessions, locks, ACL objects and the CA.';
  if (Records.length === 0) return `${origin}\nIt does not differ from the present state.`;
  const rows = Records.map(({ Kind, Added, Changed, Removed, Kept, LeftOut }) =>
    [Kind, Added, Changed, Removed, Kept, LeftOut].map(String),
  );
  return `${origin}\n\n${columns([['Records', 'Added', 'Changed', 'Removed', 'Kept', 'Left out'], ...rows])}`;
}
