import { CommandError } from '../../errors/command-error';
import { toggle } from '../../flags/flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { command } from '../command';
import { nameOf, setOverride, subjectFlags } from './subject';

export const catalogWeight = command({
  usage: 'catalog weight [options] [WEIGHT]',
  about: `  Sets the weight of a service instance, or of all instances on a node, in the
  place of the registered one. DNS clients that read SRV records, and load
  balancers that use weights, send it a part of the requests accordingly.

      $ tribune catalog weight -node=web-3 -service=web 10

  Return to the weight that was registered:

      $ tribune catalog weight -node=web-3 -service=web -reset`,
  api: 'server',
  flags: { ...subjectFlags, ...messageFlag, reset: toggle('Return to the registered weight.'), ...tenancyFlags },
  async run({ flags, args, terminal, client }) {
    const [given = '', ...more] = args;
    if (more.length > 0 || flags.reset === (given !== '')) throw new CommandError('Give either a weight or -reset');
    if (!flags.reset && !/^\d{1,5}$/.test(given)) throw new CommandError(`Invalid weight ${JSON.stringify(given)}`);
    await setOverride(client(), flags, { Weight: flags.reset ? null : Number(given) });
    terminal.print(`Success! The weight of ${nameOf(flags)} is ${flags.reset ? 'the registered one' : Number(given)}`);
    return 0;
  },
});
