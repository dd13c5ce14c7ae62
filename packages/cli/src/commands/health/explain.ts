import { CommandError, usageError, withContext } from '../../errors/command-error';
import { text, texts, toggle } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { printable } from '../../output/printable';
import { command } from '../command';

type Explanation = AnswerOf<HttpApi['GET /v1/health/service/{service}'], { explain: true }>;
type Instance = Explanation['Instances'][number];

const HIDDEN =
  'This service has instances that your token may not read. It needs service:read, and node:read on their nodes.';

export const healthExplain = command({
  usage: 'health explain [options] SERVICE',
  about: `  Lists all instances of a service, and shows which HTTP, ?passing, gRPC and DNS
  responses include them. For each missing instance it gives the reason: a failing
  check with its output, a failed node, maintenance, or a request parameter. With
  locality-aware routing, it also explains the order.

      $ tribune health explain web
      $ tribune health explain -locality=eu/a web
      $ tribune health explain -tag=blue -filter='ServiceMeta.version == "2"' web

  The DNS column applies to the server that handles this request.`,
  api: 'server',
  flags: {
    filter: text('Filter to use with the request'),
    locality: text('Region and zone of the caller, as region/zone: instances there come first.'),
    near: text('Node name to sort the instances by estimated round-trip time from that node.'),
    passing: toggle('Explain the request for passing instances only.'),
    tag: texts('Tag of the request. This flag may be specified multiple times.', 'string'),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    const [service = ''] = args;
    if (service === '' || args.length > 1) throw usageError('Must specify one service');
    const wantsJson = isJson(flags.format);
    const query = {
      explain: true as const,
      filter: flags.filter || undefined,
      locality: flags.locality || undefined,
      near: flags.near || undefined,
      passing: flags.passing ? '' : undefined,
      tag: flags.tag,
    };
    const found = await withContext('Error explaining the service', () =>
      client().ask('GET /v1/health/service/{service}', { service, ...query }),
    );
    if (Array.isArray(found)) throw new CommandError('Error: this agent is Consul, which cannot explain a service');
    if (wantsJson) terminal.print(printJson(found, '    '));
    else terminal.print(textFor(found));
    return 0;
  },
});

/** The anonymous token is not told whether instances are hidden, but what it lacks. Agents of 0.6.0 name no permission. */
function hiddenText({ ResultsFilteredByACLs, MissingPermission }: Explanation): string | undefined {
  if (!MissingPermission) return ResultsFilteredByACLs ? HIDDEN : undefined;
  const nodes = MissingPermission.endsWith('; all') ? 'all nodes' : 'some nodes';
  const lack = MissingPermission.startsWith('service:') ? 'service:read for it' : `node:read for ${nodes}`;
  return `This service ${ResultsFilteredByACLs ? 'has' : 'may have'} instances that your token may not read. The token lacks ${lack}.`;
}

function textFor(explanation: Explanation): string {
  const { Instances, DNS } = explanation;
  const hidden = hiddenText(explanation);
  const table = columns([
    ['Node', 'ID', 'Address', 'HTTP', '?passing', 'gRPC', 'DNS', 'Why'],
    ...Instances.flatMap(rowsOf),
  ]);
  const remarks = [...(DNS?.Limits ?? []).map((limit) => `${DNS!.Name}: ${limit}.`), ...(hidden ? [hidden] : [])];
  if (Instances.length === 0 && hidden) return hidden;
  const found = Instances.length === 0 ? 'No instance of this service is registered.' : table;
  return remarks.length === 0 ? found : `${found}\n\n${remarks.join('\n')}`;
}

/** One line for each reason. */
function rowsOf({ Node, ServiceID, Address, Port, Included, Reasons }: Instance): readonly string[][] {
  const { HTTP, HTTPPassing, GRPC, DNS } = Included;
  const answers = [HTTP, HTTPPassing, GRPC, DNS].map((isIn) => (isIn ? 'yes' : 'no'));
  const [first = '', ...others] = Reasons.map(({ Text, Output = '' }) =>
    printable(Output === '' ? Text : `${Text}: ${Output}`),
  );
  const host = Address.includes(':') ? `[${Address}]` : Address;
  return [
    [Node, ServiceID, Port === 0 ? host : `${host}:${Port}`, ...answers, first],
    ...others.map((reason) => ['', '', '', '', '', '', '', reason]),
  ];
}
