import { CommandError, expectArguments } from '../../errors/command-error';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { command } from '../command';
import { withoutSlash } from './key';

/** Consul has no such command, because it keeps no history. */
export const kvPurge = command({
  usage: 'kv purge [options] PREFIX',
  about: `  Erases the history of all keys that begin with PREFIX, on every server of the
  datacenter. The current values stay. Earlier and deleted values can no longer be
  read or restored. This cannot be undone.

      $ tribune kv purge -message="leaked password" shop/db

  To record no history for a prefix at all, set journal.exclude_prefixes.`,
  api: 'server',
  flags: { ...messageFlag, ...tenancyFlags },
  async run({ args, terminal, client }) {
    expectArguments(args, 1);
    const prefix = withoutSlash(args[0] ?? '');
    if (prefix === '') throw new CommandError('Error! Missing PREFIX argument');
    await client().ask('DELETE /v1/operator/history/{prefix}', { prefix });
    terminal.print(`Success! Purged the history of keys with prefix: ${prefix}`);
    return 0;
  },
});
