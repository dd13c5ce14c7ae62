import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { expectArguments, withContext } from '../errors/command-error';
import { formatFlag, isJson } from '../flags/format-flag';
import { printJson } from '../json/exact-json';
import { columns } from '../output/columns';
import { command } from './command';

type Report = AnswerOf<HttpApi['GET /v1/operator/top']>;

const HEADINGS = ['Share', 'CPU', 'Requests/s', 'Waiting', 'Route', 'Client', 'Token', 'Description'];

export const top = command({
  usage: 'top [options]',
  about: `  Lists the clients that have cost the servers most in the last seconds, by
  token, address and route. CPU is an estimate from computing time and bytes,
  in percent of one core. Waiting requests are above their client's share.

      $ tribune top

  With ACLs, this needs operator:read and acl:read.`,
  api: 'server',
  flags: { ...formatFlag },
  async run({ flags: { format }, args, terminal, client }) {
    expectArguments(args);
    const wantsJson = isJson(format);
    const report = await withContext('Error reading the costliest clients', () =>
      client().ask('GET /v1/operator/top', {}),
    );
    terminal.print(wantsJson ? printJson(report, '    ') : textOf(report));
    return 0;
  },
});

function textOf({ Clients, ServersMissing }: Report): string {
  const table =
    Clients.length === 0 ? 'The servers have next to no requests.' : columns([HEADINGS, ...Clients.map(rowOf)]);
  return ServersMissing === 0
    ? table
    : `${table}\n\nServers that did not respond, and are not counted: ${ServersMissing}`;
}

const rowOf = (row: Report['Clients'][number]): string[] => [
  `${Math.round(row.Share * 100)}%`,
  `${(row.Cost * 100).toFixed(1)}%`,
  String(Math.round(row.RequestsPerSecond)),
  String(row.Waiting),
  row.Route,
  row.Client,
  row.AccessorID || '-',
  row.Description || '-',
];
