import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { CommandError, expectArguments, withContext } from '../../errors/command-error';
import { toggle } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { tabTable } from '../../output/tab-table';
import type { Terminal } from '../../terminal/terminal';
import { command } from '../command';

type UsageByDatacenter = AnswerOf<HttpApi['GET /v1/operator/usage']>['Usage'];
type ServiceUsage = UsageByDatacenter[string];

export const usageInstances = command({
  usage: 'operator usage instances [options]',
  about: `  Retrieves usage information about the number of services registered in a given
  datacenter. By default, the datacenter of the local agent is queried.

  To retrieve the service usage data:

      $ tribune operator usage instances

  To show only billable service instance counts:

      $ tribune operator usage instances -billable

  To show only connect service instance counts:

      $ tribune operator usage instances -connect`,
  api: 'server',
  flags: {
    'all-datacenters': toggle('Display service counts from all datacenters.'),
    billable: toggle('Display only billable service info. Cannot be used with -connect.'),
    connect: toggle('Display only Connect service info. Cannot be used with -billable.'),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    if (flags.billable && flags.connect) throw new CommandError('Cannot specify both -billable and -connect flags');
    const wantsJson = isJson(flags.format);
    const isGlobal = flags['all-datacenters'];
    const { Usage } = await withContext('Error fetching usage information', () =>
      client().ask('GET /v1/operator/usage', { global: isGlobal ? true : undefined }),
    );
    if (wantsJson) {
      terminal.print(printJson({ Usage }, '    '));
      return 0;
    }
    if (!flags.connect) printBillable(Usage, isGlobal, terminal);
    if (!flags.billable) terminal.print(`Connect Services\n${connectTable(Usage, isGlobal)}`);
    return 0;
  },
});

function printBillable(usage: UsageByDatacenter, isGlobal: boolean, terminal: Terminal): void {
  const rows = datacentersOf(usage);
  const total = sum(rows.map(([, one]) => one.BillableServiceInstances));
  terminal.print(`Billable Service Instances Total: ${total}`);
  for (const [name, one] of rows) terminal.print(`${name} Billable Service Instances: ${one.BillableServiceInstances}`);
  terminal.print(`\nBillable Services\n${billableTable(rows, isGlobal)}\n`);
  terminal.print(`\nNodes\n${nodesTable(rows)}\n\n`);
}

type Row = readonly [datacenter: string, usage: ServiceUsage];

const datacentersOf = (usage: UsageByDatacenter): readonly Row[] =>
  Object.entries(usage).sort(([a], [b]) => (a < b ? -1 : 1));

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

function billableTable(rows: readonly Row[], isGlobal: boolean): string {
  const counts = rows.map(([name, one]) => [
    ...(isGlobal ? [name] : []),
    String(one.Services),
    String(one.BillableServiceInstances),
  ]);
  const head = [...(isGlobal ? ['Datacenter'] : []), 'Services', 'Service instances'];
  const services = sum(rows.map(([, one]) => one.Services));
  const instances = sum(rows.map(([, one]) => one.BillableServiceInstances));
  const totals = [
    ['', '', ''],
    ['Total', String(services), String(instances)],
  ];
  return tabTable([head, ...counts, ...(isGlobal ? totals : [])]).trim();
}

function nodesTable(rows: readonly Row[]): string {
  return tabTable([
    ['Datacenter', 'Count', '', ''],
    ...rows.map(([name, one]) => [name, String(one.Nodes)]),
    ['', ''],
    ['Total', String(sum(rows.map(([, one]) => one.Nodes)))],
  ]).trim();
}

function connectTable(usage: UsageByDatacenter, isGlobal: boolean): string {
  const counts = datacentersOf(usage).flatMap(([name, { ConnectServiceInstances }]) =>
    Object.entries(ConnectServiceInstances ?? {})
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([type, count]) => ({ name, type, count })),
  );
  const rows = counts.map(({ name, type, count }) => [...(isGlobal ? [name] : []), type, String(count)]);
  const head = [...(isGlobal ? ['Datacenter'] : []), 'Type', 'Service instances'];
  const totals = [
    ['', '', ''],
    ['Total', '', String(sum(counts.map(({ count }) => count)))],
  ];
  return tabTable([head, ...rows, ...(isGlobal ? totals : [])]).trim();
}
