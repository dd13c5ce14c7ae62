import { failureTolerance } from '@tribune/model';
import { formatGoDuration } from '@tribune/http-api';
import type { LeaderStatus } from '@tribune/protocol';
import type { ServerHealth } from './operator.service';

export const isHealthy = (servers: readonly ServerHealth[]): boolean => servers.every((server) => server.isHealthy);

/** `/v1/operator/autopilot/health` */
export const healthJson = (servers: readonly ServerHealth[], status: LeaderStatus): object => ({
  Healthy: isHealthy(servers),
  FailureTolerance: Math.max(0, failureTolerance(servers.filter(({ server }) => server.voter))),
  Servers: servers.map((one) => ({
    ID: one.server.id,
    Name: one.server.node,
    Address: one.server.address,
    SerfStatus: one.status,
    Version: one.version,
    Leader: one.server.leader,
    ...progressJson(one, status),
    Healthy: one.isHealthy,
    Voter: one.server.voter,
    // In seconds here, in milliseconds in the state endpoint.
    StableSince: `${stableSince(one).slice(0, 19)}Z`,
  })),
});

/** If the leader reports no health, this server's term and index are used. */
export const progressJson = ({ server: { health } }: ServerHealth, { term, appliedIndex }: LeaderStatus): object => ({
  LastContact: formatGoDuration(Math.round((health?.lastContactMs ?? 0) * 1e6)),
  LastTerm: health?.lastTerm ?? term,
  LastIndex: health?.lastIndex ?? appliedIndex,
});

export const stableSince = ({ server: { health } }: ServerHealth): string =>
  health ? new Date(health.stableSinceMs).toISOString() : '0001-01-01T00:00:00Z';
