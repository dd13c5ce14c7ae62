import type { HttpClient } from '@tribune/agent-client/http-client';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { expectArguments } from '../../errors/command-error';
import { formatFlag, isJson } from '../../flags/format-flag';
import { partitionFlag } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { command } from '../command';
import { amountText } from './quota';
import { onlyArgument, withTenancy } from './requests';
import { namespaceLines, shownFlags, tenantPrinter, type Namespace } from './tenant-text';

export const namespaceRead = command({
  usage: 'namespace read [options] NAME',
  about: `  Shows a namespace with its default policies and roles, metadata and quota.

      $ tribune namespace read shop`,
  api: 'server',
  flags: { ...shownFlags, ...partitionFlag },
  async run({ flags, args, terminal, client }) {
    const name = onlyArgument(args, 'the name of a namespace');
    const print = tenantPrinter(flags, terminal, namespaceLines);
    print(await readNamespace(client(), name));
    return 0;
  },
});

export const readNamespace = (client: HttpClient, name: string): Promise<Namespace> =>
  withTenancy(client, `Error reading namespace ${JSON.stringify(name)}`, async () => {
    const found = await client.ask('GET /v1/namespace/{name}', { name }, { accepts: [404] });
    if (!found) throw new Error('it does not exist');
    return found;
  });

export const namespaceList = command({
  usage: 'namespace list [options]',
  about: '  Lists the namespaces of a partition that the token may see.',
  api: 'server',
  flags: { ...shownFlags, ...partitionFlag },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    const print = tenantPrinter(flags, terminal, namespaceLines);
    const all = await withTenancy(client(), 'Error listing namespaces', () => client().ask('GET /v1/namespaces'));
    print([...all]);
    return 0;
  },
});

type Usage = AnswerOf<HttpApi['GET /v1/namespace-usage']>[number];

const MEASURED = ['Keys', 'Bytes', 'Instances', 'Sessions'] as const;

export const namespaceUsage = command({
  usage: 'namespace usage [options] [NAME]',
  about: `  Shows what one namespace uses, or each namespace of a partition. Where there is
  a quota, the limit follows the amount: "12 of 100".

      $ tribune namespace usage`,
  api: 'server',
  flags: { ...formatFlag, ...partitionFlag },
  async run({ flags, args, terminal, client }) {
    expectArguments(args, 1);
    const wantsJson = isJson(flags.format);
    const rows = await withTenancy(client(), 'Error reading the usage', () => usageOf(client(), args[0]));
    const head = ['Namespace', ...MEASURED, 'Requests/s'];
    terminal.print(wantsJson ? printJson(rows, '    ') : columns([head, ...rows.map(usageRow)]));
    return 0;
  },
});

async function usageOf(client: HttpClient, name: string | undefined): Promise<readonly Usage[]> {
  const all = await client.ask('GET /v1/namespace-usage');
  if (name === undefined) return all;
  const own = all.filter(({ Name }) => Name === name.toLowerCase());
  if (own.length === 0) throw new Error(`the token sees no namespace ${JSON.stringify(name)}`);
  return own;
}

const usageRow = ({ Name, Usage, Quota }: Usage): string[] => [
  Name,
  ...MEASURED.map(
    (limit) => amountText(limit, Usage[limit]) + (Quota?.[limit] ? ` of ${amountText(limit, Quota[limit])}` : ''),
  ),
  Quota?.RequestsPerSecond ? `at most ${Quota.RequestsPerSecond}` : 'no limit',
];
