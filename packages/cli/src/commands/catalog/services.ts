import type { HttpClient } from '@tribune/agent-client/http-client';
import type { AnswerOf, HttpApi, ParametersOf } from '@tribune/http-api';
import { pairs, text, toggle } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { linesOf } from '../../output/printable';
import { command } from '../command';
import { withContext, expectArguments } from '../../errors/command-error';

type TagsByService = AnswerOf<HttpApi['GET /v1/catalog/services']>;
/** Between a name and its tags. */
const GAP = 6;

export const catalogServices = command({
  usage: 'catalog services [options]',
  about: `  Retrieves the list of services registered in a given datacenter. By default,
  the datacenter of the local agent is queried.

  To include the services' tags in the output:

      $ tribune catalog services -tags

  To list services which run on a particular node:

      $ tribune catalog services -node=web

  To filter services on node metadata:

      $ tribune catalog services -node-meta="foo=bar"`,
  api: 'server',
  flags: {
    node: text('Node `id or name` for which to list services.', '', 'id or name'),
    'node-meta': pairs(
      'Metadata to filter nodes with the given `key=value` pairs. If specified, only services running on nodes matching the given metadata will be returned. This flag may be specified multiple times.',
    ),
    tags: toggle("Display each service's tags as a comma-separated list next to each service entry."),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    const wantsJson = isJson(flags.format);
    const query = { 'node-meta': [...flags['node-meta']].map(([key, value]) => `${key}:${value}`) };
    const services = await withContext('Error listing services', () => read(client(), flags.node, query));
    const names = Object.keys(services).sort();
    if (wantsJson) terminal.print(printJson(services, '    '));
    else if (names.length === 0) terminal.printError('No services match the given query - try expanding your search.');
    else if (!flags.tags) terminal.print(linesOf(names));
    else
      terminal.print(
        columns(
          names.map((name) => [name, [...services[name]!].sort().join(',')]),
          GAP,
        ).trimEnd(),
      );
    return 0;
  },
});

async function read(
  client: HttpClient,
  node: string,
  query: ParametersOf<'GET /v1/catalog/services'>,
): Promise<TagsByService> {
  if (node === '') return client.ask('GET /v1/catalog/services', query);
  // Consul's client sends the filter, too, which means nothing here.
  const found = await client.ask('GET /v1/catalog/node/{node}', { node, ...(query as object) });
  const tags = new Map<string, readonly string[]>();
  for (const { Service, Tags } of Object.values(found?.Services ?? {}))
    tags.set(Service, [...new Set([...(tags.get(Service) ?? []), ...(Tags ?? [])])]);
  return Object.fromEntries(tags);
}
