import type { HttpClient } from '@tribune/agent-client/http-client';
import type { AnswerOf, HttpApi, ParametersOf } from '@tribune/http-api';
import { pairs, text, toggle } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { printJson } from '../../json/exact-json';
import { partitionFlag } from '../../flags/http-flags';
import { columns } from '../../output/columns';
import { command } from '../command';
import { withContext, expectArguments } from '../../errors/command-error';

type Node = AnswerOf<HttpApi['GET /v1/catalog/nodes']>[number];
type Shown = Pick<Node, 'Node' | 'ID' | 'Address' | 'Datacenter' | 'TaggedAddresses' | 'Meta'>;

/** Length of a node id in the short table. */
const SHORT_ID = 8;

export const catalogNodes = command({
  usage: 'catalog nodes [options]',
  about: `  Retrieves the list of nodes registered in a given datacenter. By default, the
  datacenter of the local agent is queried.

  To print detailed information including full node IDs, tagged addresses, and
  metadata information:

      $ tribune catalog nodes -detailed

  To list nodes which are running a particular service:

      $ tribune catalog nodes -service=web

  To filter by node metadata:

      $ tribune catalog nodes -node-meta="foo=bar"

  To sort nodes by estimated round-trip time from node-web:

      $ tribune catalog nodes -near=node-web`,
  api: 'server',
  flags: {
    detailed: toggle('Output detailed information about the nodes including their addresses and metadata.'),
    filter: text('Filter to use with the request'),
    near: text(
      'Node name to sort the node list in ascending order based on estimated round-trip time from that node. Passing "_agent" will use this agent\'s node for sorting.',
    ),
    'node-meta': pairs(
      'Metadata to filter nodes with the given `key=value` pairs. This flag may be specified multiple times to filter on multiple sources of metadata.',
    ),
    service: text(
      'Service `id or name` to filter nodes. Only nodes which are providing the given service will be returned.',
      '',
      'id or name',
    ),
    ...formatFlag,
    ...partitionFlag,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    const wantsJson = isJson(flags.format);
    const query = {
      near: flags.near || undefined,
      filter: flags.filter || undefined,
      'node-meta': [...flags['node-meta']].map(([key, value]) => `${key}:${value}`),
    };
    const nodes = await withContext('Error listing nodes', () => read(client(), flags.service, query));
    if (wantsJson) terminal.print(printJson(nodes, '    '));
    else if (nodes.length === 0) terminal.printError('No nodes match the given query - try expanding your search.');
    else terminal.print(columns(flags.detailed ? detailedRows(nodes) : standardRows(nodes)));
    return 0;
  },
});

async function read(
  client: HttpClient,
  service: string,
  query: ParametersOf<'GET /v1/catalog/nodes'>,
): Promise<readonly Shown[]> {
  if (service === '') return client.ask('GET /v1/catalog/nodes', query);
  const rows = await client.ask('GET /v1/catalog/service/{service}', { service, ...query });
  const nodes = rows.map(({ NodeMeta, ...row }) => ({ ...row, Meta: NodeMeta }));
  return nodes.filter((node, at) => nodes.findIndex((other) => other.Node === node.Node) === at);
}

const standardRows = (nodes: readonly Shown[]): string[][] => [
  ['Node', 'ID', 'Address', 'DC'],
  ...nodes.map((one) => [one.Node, one.ID.slice(0, SHORT_ID), one.Address, one.Datacenter]),
];

const detailedRows = (nodes: readonly Shown[]): string[][] => [
  ['Node', 'ID', 'Address', 'DC', 'TaggedAddresses', 'Meta'],
  ...nodes.map((one) => [one.Node, one.ID, one.Address, one.Datacenter, list(one.TaggedAddresses), list(one.Meta)]),
];

const list = (map: Readonly<Record<string, string>> | null): string =>
  Object.keys(map ?? {})
    .sort()
    .map((key) => `${key}=${map![key]}`)
    .join(', ');
