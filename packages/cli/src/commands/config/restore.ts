import { CommandError, expectArguments, withContext } from '../../errors/command-error';
import { toggle } from '../../flags/flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { command } from '../command';
import { entryFlags, requireNames } from './read';

/** Not in Consul. */
export const configRestore = command({
  usage: 'config restore [options] -kind <kind> -name <name> REV|TIME',
  about: `  Rolls a config entry back to a revision or time. Deleted
  entries come back, too.

      $ tribune config restore -kind service-router -name web 1042
      $ tribune config restore -kind service-router -name web 2h

  To revert the last change, specify the -undo option:

      $ tribune config restore -undo -kind service-router -name web`,
  api: 'server',
  flags: {
    ...entryFlags,
    undo: toggle('Take back the change of this revision, by default the last one.'),
    ...messageFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args, 1);
    requireNames(flags);
    const [moment] = args;
    if (moment === undefined && !flags.undo) throw new CommandError('Error! Missing REV or TIME argument');
    const query = flags.undo ? { undo: moment ?? 'last' } : { restore: moment };
    const name = `${flags.kind}/${flags.name}`;
    await withContext(`Error! Did not restore ${name}`, () =>
      client().tell('PUT /v1/config/{kind}/{name}', { kind: flags.kind, name: flags.name, ...query }),
    );
    terminal.print(`Config entry restored: ${name}`);
    return 0;
  },
});
