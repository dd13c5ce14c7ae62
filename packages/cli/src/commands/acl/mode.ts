import { CommandError, withContext } from '../../errors/command-error';
import { printJson } from '../../json/exact-json';
import { command } from '../command';

export const aclMode = command({
  usage: 'acl mode [options] [MODE]',
  about: `  Shows or weakens the ACL mode that the cluster has stored. Every server enforces
  at least this mode, whatever its configuration says.

  MODE is one of:

    deny      ACLs are enabled, and deny by default
    allow     ACLs are enabled, and allow by default
    disabled  ACLs are disabled

  The mode rises once all servers have a stronger one in their configuration.
  To weaken it, run this command with a management token. Then change the
  configuration of each server, and restart it.

      $ tribune acl mode allow`,
  api: 'server',
  flags: {},
  async run({ args, terminal, client }) {
    if (args.length > 1) throw new CommandError('This command takes up to one argument');
    const [given] = args;
    const { Mode, WeakenedFrom } = await (given === undefined
      ? withContext('Failed to read the ACL mode', () => client().ask('GET /v1/acl/mode', {}))
      : withContext('Failed to change the ACL mode', () =>
          client().ask('PUT /v1/acl/mode', {}, { body: printJson({ Mode: given }) }),
        ));
    terminal.print(Mode === '' ? 'The cluster has not stored an ACL mode yet.' : `The ACL mode is "${Mode}".`);
    if (WeakenedFrom)
      terminal.print(`Each server enforces "${WeakenedFrom}" until you restart it with a weaker configuration.`);
    return 0;
  },
});
