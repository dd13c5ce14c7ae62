import { formatFlag, isJson } from '../../flags/format-flag';
import { partitionFlag } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { oneLine } from '../../output/printable';
import { command } from '../command';
import { readNamespace } from './namespace-read';
import { onlyArgument, withTenancy } from './requests';

export const namespaceDelete = command({
  usage: 'namespace delete [options] NAME',
  about: `  Deletes a namespace. The servers remove everything in it in the background,
  including its tokens. "tribune namespace restore" undoes the deletion while the
  history has it.

      $ tribune namespace delete shop`,
  api: 'server',
  flags: { ...messageFlag, ...partitionFlag },
  async run({ args, terminal, client }) {
    const name = onlyArgument(args, 'the name of a namespace');
    // The API also confirms the deletion of a namespace that does not exist, which would hide a typo.
    await readNamespace(client(), name);
    await withTenancy(client(), `Error deleting namespace ${JSON.stringify(name)}`, () =>
      client().tell('DELETE /v1/namespace/{name}', { name }),
    );
    terminal.print(`Namespace ${JSON.stringify(name)} is marked for deletion.`);
    return 0;
  },
});

export const namespaceRestore = command({
  usage: 'namespace restore [options] NAME',
  about: `  Undoes the last deletion of a namespace, with what the history has of its
  contents. What does not come back is listed.

      $ tribune namespace restore shop`,
  api: 'server',
  flags: { ...formatFlag, ...messageFlag, ...partitionFlag },
  async run({ flags, args, terminal, client }) {
    const name = onlyArgument(args, 'the name of a namespace');
    const wantsJson = isJson(flags.format);
    const result = await withTenancy(client(), `Error restoring namespace ${JSON.stringify(name)}`, () =>
      client().ask('PUT /v1/namespace-restore/{name}', { name }),
    );
    if (wantsJson) {
      terminal.print(printJson(result, '    '));
      return 0;
    }
    const { Keys, Instances, ConfigEntries, ACLObjects } = result.Restored;
    const counts = { Keys, Instances, 'Config entries': ConfigEntries, 'ACL objects': ACLObjects };
    terminal.print(`Namespace ${JSON.stringify(name)} is restored.`);
    terminal.print(columns(Object.entries(counts).map(([title, count]) => [`${title}:`, String(count)])));
    for (const sentence of result.NotRestored) terminal.print(oneLine(sentence));
    return 0;
  },
});
