import { CommandError, expectArguments } from '../../errors/command-error';
import { text, toggle } from '../../flags/flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { command } from '../command';
import { nameOf, oneOf, setOverride, subjectFlags } from './subject';

export const catalogDrain = command({
  usage: 'catalog drain [options]',
  about: `  Drains a service instance or a whole node: it gets no new requests, as it has
  a critical check and health-filtered responses omit it. It stays registered,
  its own checks run, and its sessions and locks stay.

  Any agent accepts it. The agent of the node follows, also after a restart.

  Drain one instance for maintenance, and take it back:

      $ tribune catalog drain -enable -node=web-3 -service=web -reason="new disk"
      $ tribune catalog drain -disable -node=web-3 -service=web

  Drain a node for half an hour:

      $ tribune catalog drain -enable -node=web-3 -until=30m`,
  api: 'server',
  flags: {
    ...subjectFlags,
    ...messageFlag,
    enable: toggle('Start draining.'),
    disable: toggle('End draining.'),
    reason: text('Why. It appears in the "Notes" field of the check.'),
    until: text(
      'When the drain expires: a duration such as 30m, or a time such as 2026-01-31T18:00:00Z.',
      '',
      'duration or time',
    ),
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    oneOf(flags, 'enable', 'disable');
    const { enable, reason, until } = flags;
    if (!enable && (reason || until)) throw new CommandError('-reason and -until are only for -enable');
    const changes = { Drain: enable, ...(reason && { Reason: reason }), ...(until && { DrainUntil: until }) };
    await setOverride(client(), flags, changes);
    terminal.print(`Success! Draining of ${nameOf(flags)} is ${enable ? 'enabled' : 'disabled'}`);
    return 0;
  },
});
