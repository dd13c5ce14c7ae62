import type * as CloudModule from '@tribune/cloud';
import { CommandError, usageError, withContext } from '../errors/command-error';
import { command } from './command';

export const discover = command({
  usage: 'discover QUERY',
  about: `  Prints the addresses that an agent would find for an entry of retry_join, one
  on each line. If there is none, it prints the reason, and the exit code is 1.
  It uses the credentials of this machine and this user, and needs no agent.

    $ tribune discover 'provider=aws tag_key=role tag_value=consul-server'
    $ tribune discover 'provider=k8s label_selector="app=consul"'
    $ tribune discover 'exec=/usr/local/bin/list-servers production'

  The providers are aws, azure, digitalocean, gce, k8s and srv.`,
  api: 'none',
  flags: {},
  async run({ args, terminal }) {
    if (args.length === 0) throw usageError('A query such as provider=aws tag_key=… tag_value=… must be given');
    const cloud = require('@tribune/cloud') as typeof CloudModule;
    const query = args.join(' ');
    for (const warning of cloud.inspectQuery(query).warnings) terminal.printError(`Warning: ${warning}`);
    const addresses = await withContext('Cannot discover address', () => cloud.discover(query, terminal.env));
    if (addresses.length === 0) throw new CommandError(`Nothing matches ${cloud.withoutSecrets(query)}`);
    terminal.print(addresses.join('\n'));
    return 0;
  },
});
