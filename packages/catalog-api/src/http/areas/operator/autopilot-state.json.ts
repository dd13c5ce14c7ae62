import { sortedMap, type Autopilot } from '@tribune/http-api';
import {
  failureTolerance,
  generationsOf,
  newestVersion,
  upgradeStatus,
  voteLabels,
  voteRules,
  type RatedServer,
} from '@tribune/model';
import type { ForeignServerInfo } from '@tribune/protocol';
import { isHealthy, progressJson, stableSince } from './autopilot-health.json';
import type { ServerHealth } from './operator.service';

export interface AutopilotView {
  readonly servers: readonly ServerHealth[];
  readonly foreignServers?: readonly ForeignServerInfo[] | undefined;
  readonly config: Autopilot;
  /** By node name. */
  readonly meta: ReadonlyMap<string, Readonly<Record<string, string>>>;
}

/** `/v1/operator/autopilot/state`. What is not in use is absent. */
export function stateJson(view: AutopilotView): object {
  const { servers, foreignServers = [], config } = view;
  const rated = servers.map((one) => rate(one, view));
  const voters = rated.filter(votes);
  const tolerance = Math.max(0, failureTolerance(voters));
  const standbys = rated.filter((one) => isStandby(one) && one.isHealthy);
  const replicas = idsOf(rated.filter(({ isReadReplica }) => isReadReplica));
  return {
    Healthy: isHealthy(servers),
    FailureTolerance: tolerance,
    // One after the other, so that a standby gets the vote of each.
    OptimisticFailureTolerance: tolerance + standbys.length,
    Servers: sortedMap(
      Object.fromEntries(servers.map((one, i) => [one.server.id, serverJson(one, rated[i]!, rated, view)])),
    ),
    Leader: rated.find(({ isLeader }) => isLeader)?.id ?? '',
    Voters: idsOf(voters),
    ...(replicas.length > 0 && { ReadReplicas: replicas }),
    ...(config.RedundancyZoneTag !== '' && { RedundancyZones: zonesJson(rated) }),
    ...(config.UpgradeVersionTag !== '' && { Upgrade: upgradeJson(rated, config) }),
    ...(foreignServers.length > 0 && { ForeignServers: foreignServers.map(foreignJson) }),
  };
}

const foreignJson = ({ id, node, address, cluster, reason, remedy }: ForeignServerInfo): object => ({
  ID: id,
  Name: node,
  Address: address,
  Cluster: cluster,
  Reason: reason,
  Remedy: remedy,
});

function rate(
  { server, status, isHealthy, isReadReplica }: ServerHealth,
  { config, meta }: AutopilotView,
): RatedServer {
  return {
    ...{ id: server.id, isLeader: server.leader, isVoter: server.voter, isHealthy, isReadReplica },
    isReady: isHealthy,
    isGone: status !== 'alive' && !isHealthy,
    ...voteLabels(meta.get(server.node), { zone: config.RedundancyZoneTag, version: config.UpgradeVersionTag }),
  };
}

function serverJson(one: ServerHealth, rated: RatedServer, all: readonly RatedServer[], { meta }: AutopilotView) {
  const { id, node, address, leader, voter } = one.server;
  return {
    ID: id,
    Name: node,
    Address: address,
    NodeStatus: one.status,
    Version: one.version,
    ...progressJson(one),
    Healthy: one.isHealthy,
    StableSince: stableSince(one),
    ...(rated.zone !== '' && { RedundancyZone: rated.zone }),
    ...(rated.version !== '' && { UpgradeVersion: rated.version }),
    ReadReplica: rated.isReadReplica,
    Status: leader ? 'leader' : voter ? 'voter' : 'non-voter',
    Meta: sortedMap(meta.get(node) ?? {}),
    NodeType: nodeType(rated, all),
    ...(one.tribuneVersion !== undefined && { TribuneVersion: one.tribuneVersion }),
  };
}

function nodeType(server: RatedServer, all: readonly RatedServer[]): string {
  if (server.isReadReplica) return 'read-replica';
  if (server.zone === '') return 'voter';
  if (isStandby(server)) return 'zone-standby';
  const first = all.find(({ zone, isVoter, isReadReplica }) => zone === server.zone && isVoter && !isReadReplica);
  return first === server ? 'zone-voter' : 'zone-extra-voter';
}

const isStandby = ({ zone, isVoter, isReadReplica }: RatedServer): boolean => zone !== '' && !isVoter && !isReadReplica;

function zonesJson(rated: readonly RatedServer[]): object | null {
  return byZone(rated, (zone) => {
    const servers = rated.filter((one) => one.zone === zone && !one.isReadReplica);
    return {
      Servers: idsOf(servers),
      Voters: idsOf(servers.filter(votes)),
      FailureTolerance: Math.max(0, servers.filter((one) => one.isHealthy).length - 1),
    };
  });
}

function byZone(rated: readonly RatedServer[], answer: (zone: string) => object): object | null {
  const zones = new Set(rated.flatMap(({ zone }) => zone || []));
  return sortedMap(Object.fromEntries([...zones].map((zone) => [zone, answer(zone)])));
}

function upgradeJson(rated: readonly RatedServer[], config: Autopilot): object {
  if (config.DisableUpgradeMigration) return { Status: 'disabled' };
  const rules = voteRules({ zone: config.RedundancyZoneTag, version: config.UpgradeVersionTag });
  const { newer, others } = generationsOf(rated, rules);
  const target = newestVersion(newer);
  const replicas = rated.filter(({ isReadReplica }) => isReadReplica);
  const isIn = (zone: string) => (one: RatedServer) => one.zone === zone;
  return {
    Status: upgradeStatus(rated, rules),
    ...(target !== '' && { TargetVersion: target }),
    ...votesJson(newer, others),
    ...listed(
      'TargetVersionReadReplicas',
      replicas.filter(({ version }) => version === target),
    ),
    ...listed(
      'OtherVersionReadReplicas',
      replicas.filter(({ version }) => version !== target),
    ),
    ...(rules.hasZones && {
      RedundancyZones: byZone(rated, (zone) => votesJson(newer.filter(isIn(zone)), others.filter(isIn(zone)))),
    }),
  };
}

const votesJson = (newer: readonly RatedServer[], others: readonly RatedServer[]): object => ({
  ...listed('TargetVersionVoters', newer.filter(votes)),
  ...listed('TargetVersionNonVoters', newer.filter(votesNot)),
  ...listed('OtherVersionVoters', others.filter(votes)),
  ...listed('OtherVersionNonVoters', others.filter(votesNot)),
});

const votes = ({ isVoter }: RatedServer): boolean => isVoter;
const votesNot = ({ isVoter }: RatedServer): boolean => !isVoter;

const listed = (name: string, servers: readonly RatedServer[]): object =>
  servers.length === 0 ? {} : { [name]: idsOf(servers) };

const idsOf = (servers: readonly RatedServer[]): readonly string[] => servers.map(({ id }) => id);
