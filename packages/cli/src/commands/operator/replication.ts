import { CommandError, expectArguments, usageError, withContext } from '../../errors/command-error';
import { command } from '../command';

export const replicationResume = command({
  usage: 'operator replication resume [options] DATACENTER',
  about: `  Resumes replication from a datacenter that has become another cluster. The
  copies here are replaced with what that cluster has, so tokens, intentions and
  keys that it lacks are deleted, as are the former primary's namespaces with
  all their contents. To keep them, restore its backup instead.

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
