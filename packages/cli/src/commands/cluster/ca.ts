import { expectArguments, withContext } from '../../errors/command-error';
import { toggle } from '../../flags/flag';
import { command } from '../command';

export const clusterCaRotate = command({
  usage: 'cluster ca rotate [options]',
  about: `  Replaces the CA of the agents' certificates in all datacenters, without an
  interruption. Servers use the new CA at once, and client agents from their
  next renewal on. It needs acl:write.

    $ tribune cluster ca rotate

  The former CA stays trusted until "tribune cluster ca retire". If its key was
  stolen, end that trust now. This revokes all invitations, and every client
  agent must then join again:

    $ tribune cluster ca rotate -force`,
  api: 'client',
  flags: { force: toggle('End the trust in all former CAs now.') },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    const { Pin, RetireAfter } = await withContext('Error rotating the CA', () =>
      client().ask('PUT /v1/operator/cluster-ca/rotate', { force: flags.force || undefined }),
    );
    terminal.print(`The new CA has the key ${Pin}.`);
    terminal.print(
      RetireAfter
        ? `After ${RetireAfter}, run "tribune cluster ca retire".`
        : 'Run "tribune cluster join" with a new invitation on every client agent, and on every server that is down now.',
    );
    return 0;
  },
});

export const clusterCaRetire = command({
  usage: 'cluster ca retire [options]',
  about: `  Ends the trust in the CAs from before "tribune cluster ca rotate". It refuses
  for 72 hours after the rotation, while a server is down, and while another
  datacenter lacks the new CA. It needs acl:write.

    $ tribune cluster ca retire`,
  api: 'client',
  flags: {},
  async run({ args, terminal, client }) {
    expectArguments(args);
    const { Pin } = await withContext('Error retiring the former CAs', () =>
      client().ask('PUT /v1/operator/cluster-ca/retire', {}),
    );
    terminal.print(`Only the CA with the key ${Pin} is trusted.`);
    return 0;
  },
});
