import { expectArguments, withContext } from '../../errors/command-error';
import { toggle } from '../../flags/flag';
import { messageFlag } from '../../flags/message-flag';
import { printJson } from '../../json/exact-json';
import { command } from '../command';

export const migrateFreeze = command({
  usage: 'migrate freeze [options]',
  about: `  Makes the datacenter refuse all writes, so that "tribune migrate export" misses
  none. Reads, DNS and the renewals of sessions continue. The freeze outlasts
  restarts, and is part of the backups that are saved meanwhile. With ACLs, it
  needs operator:write.

    $ tribune migrate freeze

  To stay with Tribune after all:

    $ tribune migrate freeze -undo`,
  api: 'server',
  flags: { undo: toggle('Accept writes again.'), ...messageFlag },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    const body = printJson({ Enabled: !flags.undo });
    const { Enabled } = await withContext('Error changing the freeze', () =>
      client().ask('PUT /v1/operator/write-freeze', {}, { body }),
    );
    terminal.print(Enabled ? 'Writes are frozen' : 'Writes are accepted');
    return 0;
  },
});
