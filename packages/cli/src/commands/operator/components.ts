import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { expectArguments, withContext } from '../../errors/command-error';
import { text } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { command } from '../command';

type Component = AnswerOf<HttpApi['GET /v1/operator/components']>[number];

export const components = command({
  usage: 'operator components [options]',
  about: `  Displays the state and the version of each component, for the nodes that run
  their components as separate programs. The exit code is 2 if one of them is
  neither ready nor running.

      $ tribune operator components -node=server-1`,
  api: 'server',
  flags: { node: text('Only the components of this node.'), ...formatFlag },
  async run({ flags: { node, format }, args, terminal, client }) {
    expectArguments(args);
    const wantsJson = isJson(format);
    const all = await withContext('Error reading the components', () =>
      client().ask('GET /v1/operator/components', { node: node || undefined }),
    );
    if (wantsJson) terminal.print(printJson(all, '    '));
    else if (all.length === 0)
      terminal.print(`No node${node && ' of this name'} runs its components as separate programs.`);
    else terminal.print(columns([['Node', 'Component', 'State', 'Version', 'Address', 'Notes'], ...all.map(rowOf)]));
    return all.every(({ State }) => State === 'ready' || State === 'running') ? 0 : 2;
  },
});

function rowOf({ Node, Component, State, Version, Addresses, Reason, Owner, Replica }: Component): string[] {
  const notes = [Owner && 'owner', Replica && 'replica', Reason].filter(Boolean);
  return [Node, Component, State, Version || '-', Addresses[Component] ?? '-', notes.join('; ')];
}
