import { expectArguments, withContext } from '../../errors/command-error';
import { toggle } from '../../flags/flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { command } from '../command';
import { named, nameOf, setOverride, subjectFlags } from './subject';

export const catalogRemove = command({
  usage: 'catalog remove [options]',
  about: `  Removes a service instance, or a node with everything on it, from the catalog.
  It does not return before the agent of the node registers it again: through the
  agent's API, with a changed definition, or when the agent starts and finds it in
  its configuration files.

      $ tribune catalog remove -node=web-3 -service=web

  Servers always return, and a node that has failed returns with its agent.

  Let the agent register it again:

      $ tribune catalog remove -undo -node=web-3 -service=web`,
  api: 'server',
  flags: {
    ...subjectFlags,
    ...messageFlag,
    undo: toggle('End the removal, and everything else that was set for it.'),
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    const { node, service } = named(flags);
    if (flags.undo) await setOverride(client(), flags);
    else {
      const api = client();
      const body = JSON.stringify({ Datacenter: api.datacenter, Node: node, ServiceID: service });
      await withContext(`Error removing ${nameOf(flags)}`, () =>
        api.tell('PUT /v1/catalog/deregister', { lasting: true }, { body }),
      );
    }
    terminal.print(
      `Success! ${flags.undo ? 'The agent can register' : 'Removed'} ${nameOf(flags)}${flags.undo ? ' again' : ''}`,
    );
    return 0;
  },
});
