import { CommandError, expectArguments, usageError, withContext } from '../../errors/command-error';
import { command } from '../command';

export const replicationResume = command({
  usage: 'operator replication resume [options] DATACENTER',
  about: `  Resumes replication that is paused, because its source has become another
  cluster, or because this datacenter has become a secondary and still has
  objects of its own. Tokens, policies, intentions and replicated keys that the
  source lacks are then deleted here, as are other namespaces than the source's,
  with all their contents. To keep the copies of a source that has lost its
  data, restore its backup instead.

      $ tribune operator replication resume dc1`,
  api: 'server',
  flags: {},
  async run({ args, terminal, client }) {
    expectArguments(args, 1);
    const [datacenter] = args;
    if (!datacenter) throw usageError('Missing the name of the source datacenter');
    const isResumed = await withContext('Error resuming replication', () =>
      client().ask('PUT /v1/operator/replication/resume/{datacenter}', { datacenter }),
    );
    if (!isResumed)
      throw new CommandError(`Replication from ${JSON.stringify(datacenter)} is not paused in this datacenter`);
    terminal.print(`Replication from ${datacenter} has resumed`);
    return 0;
  },
});
