import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { formatFlag, isJson } from '../../flags/format-flag';
import { printJson } from '../../json/exact-json';
import { oneLine } from '../../output/printable';
import { command } from '../command';
import { withContext } from '../../errors/command-error';

type AutopilotState = AnswerOf<HttpApi['GET /v1/operator/autopilot/state']>;
type ServerState = AutopilotState['Servers'][string];

export const autopilotState = command({
  usage: 'operator autopilot state [options]',
  about: `  Displays the current Autopilot state: whether the servers are healthy and how
  many of them may fail. It also names servers of other clusters that have
  joined the gossip pool.`,
  api: 'server',
  flags: formatFlag,
  async run({ flags: { format }, terminal, client }) {
    const state = await withContext('Error querying Autopilot state', () =>
      client().ask('GET /v1/operator/autopilot/state'),
    );
    terminal.print(isJson(format) ? printJson(state, '    ') : stateText(state));
    return 0;
  },
});

export function stateText(state: AutopilotState): string {
  const { Healthy, FailureTolerance, OptimisticFailureTolerance, Leader, Voters, Servers } = state;
  const head = table('', {
    Healthy,
    'Failure Tolerance': FailureTolerance,
    'Optimistic Failure Tolerance': OptimisticFailureTolerance,
    Leader,
  });
  const servers = Object.keys(Servers)
    .sort()
    .map((id) => serverText(Servers[id]!));
  return [
    head,
    `Voters:\n${idLines('   ', Voters)}`,
    listed('', 'Read Replicas', state.ReadReplicas),
    state.RedundancyZones ? `Redundancy Zones:\n${zonesText(state.RedundancyZones)}` : '',
    state.Upgrade ? `Upgrade:\n${upgradeText(state.Upgrade)}` : '',
    `Servers:\n${servers.join('')}`,
    state.ForeignServers ? `Foreign Servers:\n${state.ForeignServers.map(foreignText).join('')}` : '',
  ].join('');
}

function foreignText({
  ID,
  Name,
  Address,
  Reason,
  Remedy,
}: NonNullable<AutopilotState['ForeignServers']>[number]): string {
  return `   ${oneLine(ID)}\n${table('      ', { Name: oneLine(Name), Address: oneLine(Address), Reason: oneLine(Reason), Remedy })}`;
}

const idLines = (indent: string, ids: readonly string[] | undefined): string =>
  (ids ?? []).map((id) => `${indent}${id}\n`).join('');

/** Nothing without servers. */
const listed = (indent: string, title: string, ids: readonly string[] | undefined): string =>
  (ids ?? []).length === 0 ? '' : `${indent}${title}:\n${idLines(`${indent}   `, ids)}`;

function zonesText(zones: NonNullable<AutopilotState['RedundancyZones']>): string {
  return Object.entries(zones)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, { FailureTolerance, Voters, Servers }]) => {
      const voters = `      Voters:\n${idLines('         ', Voters)}`;
      const servers = `      Servers:\n${idLines('         ', Servers)}`;
      return `   ${name}:\n      Failure Tolerance: ${FailureTolerance}\n${voters}${servers}`;
    })
    .join('');
}

function upgradeText(upgrade: NonNullable<AutopilotState['Upgrade']>): string {
  return [
    `   Status:         ${upgrade.Status}\n`,
    `   Target Version: ${upgrade.TargetVersion ?? ''}\n`,
    listed('   ', 'Target Version Voters', upgrade.TargetVersionVoters),
    listed('   ', 'Target Version Non-Voters', upgrade.TargetVersionNonVoters),
    listed('   ', 'Target Version ReadReplicas', upgrade.TargetVersionReadReplicas),
    listed('   ', 'Other Version Voters', upgrade.OtherVersionVoters),
    listed('   ', 'Other Version Non-Voters', upgrade.OtherVersionNonVoters),
    listed('   ', 'Other Version ReadReplicas', upgrade.OtherVersionReadReplicas),
  ].join('');
}

function serverText(one: ServerState): string {
  const rows = table('      ', {
    Name: one.Name,
    Address: one.Address,
    Version: one.Version,
    Status: one.Status,
    'Node Type': one.NodeType,
    'Node Status': one.NodeStatus,
    Healthy: one.Healthy,
    'Last Contact': one.LastContact.startsWith('-') ? 'unknown' : one.LastContact,
    'Last Term': one.LastTerm,
    'Last Index': one.LastIndex,
    ...(one.RedundancyZone !== undefined && { 'Redundancy Zone': one.RedundancyZone }),
    ...(one.UpgradeVersion !== undefined && { 'Upgrade Version': one.UpgradeVersion }),
    ...(one.ReadReplica && { 'Read Replica': one.ReadReplica }),
    // Scripts that search for `Version:` must find only Consul's.
    ...(one.TribuneVersion !== undefined && { Tribune: one.TribuneVersion }),
  });
  const meta = Object.entries(one.Meta ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
  const lines = meta.map(([name, value]) => `         ${JSON.stringify(name)}: ${JSON.stringify(value)}\n`);
  return `   ${one.ID}\n${rows}${lines.length > 0 ? `      Meta\n${lines.join('')}` : ''}`;
}

/** Consul's columns: the outer table is as wide as its longest name, the inner one as `Redundancy Zone:`. */
function table(indent: string, rows: Readonly<Record<string, unknown>>): string {
  const width = indent === '' ? 29 : 16;
  return Object.entries(rows)
    .map(([name, value]) => `${indent}${`${name}:`.padEnd(width)} ${String(value)}\n`)
    .join('');
}
