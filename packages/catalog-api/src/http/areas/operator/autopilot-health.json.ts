import { failureTolerance } from '@tribune/model';
import { formatGoDuration } from '@tribune/http-api';
import type { ServerHealth } from './operator.service';

export const isHealthy = (servers: readonly ServerHealth[]): boolean =>
  servers.length > 0 && servers.every((server) => server.isHealthy);

/** `/v1/operator/autopilot/health` */
export const healthJson = (servers: readonly ServerHealth[]): object => ({
  Healthy: isHealthy(servers),
  FailureTolerance: Math.max(0, failureTolerance(servers.filter(({ server }) => server.voter))),
  Servers: servers.map((one) => ({
    ID: one.server.id,
    Name: one.server.node,
    Address: one.server.address,
    SerfStatus: one.status,
    Version: one.version,
    Leader: one.server.leader,
    ...progressJson(one),
    Healthy: one.isHealthy,
    Voter: one.server.voter,
    // In seconds here, in milliseconds in the state endpoint.
    StableSince: `${stableSince(one).slice(0, 19)}Z`,
  })),
});

/** A negative time says that the last contact is unknown: there is no leader, or the server has acknowledged nothing to this one. */
export const progressJson = ({ server: { health } }: ServerHealth): object => ({
  LastContact: health?.lastIndex ? formatGoDuration(Math.round(health.lastContactMs * 1e6)) : '-1ns',
  LastTerm: health?.lastTerm ?? 0,
  LastIndex: health?.lastIndex ?? 0,
});

export const stableSince = ({ server: { health } }: ServerHealth): string =>
  health ? new Date(health.stableSinceMs).toISOString() : '0001-01-01T00:00:00Z';
