import { CommandError, expectArguments } from '../../errors/command-error';
import { text, toggle } from '../../flags/flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { command } from '../command';
import { nameOf, oneOf, setOverride, subjectFlags } from './subject';

export const catalogMaint = command({
  usage: 'catalog maint [options]',
  about: `  Places a service instance or a whole node into maintenance mode, or ends it.
  Unlike "tribune maint", it works for every node, from any agent,
  also while the agent of the node is not running.

      $ tribune catalog maint -enable -node=web-3 -service=web -reason="new disk"

  With -disable, maintenance ends that was set at the agent of the node, too.
  With -reset, the agent of the node decides again.`,
  api: 'server',
  flags: {
    ...subjectFlags,
    ...messageFlag,
    enable: toggle('Enable maintenance mode.'),
    disable: toggle('Disable maintenance mode.'),
    reset: toggle('Return to what the agent of the node says.'),
    reason: text('Text describing the maintenance reason.'),
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    oneOf(flags, 'enable', 'disable', 'reset');
    const { enable, reset, reason } = flags;
    if (!enable && reason !== '') throw new CommandError('Reason may only be provided with -enable');
    await setOverride(client(), flags, { Maintenance: reset ? null : enable, ...(reason && { Reason: reason }) });
    const state = reset ? 'decided by its agent' : enable ? 'enabled' : 'disabled';
    terminal.print(`Success! Maintenance of ${nameOf(flags)} is ${state}`);
    return 0;
  },
});
