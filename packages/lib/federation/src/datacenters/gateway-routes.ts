import { endpointOf } from '@tribune/mesh';
import { joinHostPort } from '@tribune/platform';
import { connectsServers, FEDERATION_STATE, type FederationState } from '@tribune/model';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';

export interface GatewayRoutesOptions {
  readonly datacenter: string;
  readonly primaryDatacenter: string;
  /** `host:port` of gateways of the primary datacenter, for the first contact. */
  readonly primaryGateways: () => readonly string[];
}

/** Where the servers of other datacenters are reached when nothing but mesh gateways connects them. */
export class GatewayRoutes {
  private readonly parsed = new WeakMap<EntryRow, FederationState>();

  constructor(
    private readonly options: GatewayRoutesOptions,
    private readonly tables: () => ReadTables,
  ) {}

  /**
   * `host:port` of the gateways to try, in this order. Those of this datacenter lead to all others. Until there are some, and while they do not
   * work, a secondary datacenter uses those of the primary.
   */
  to(datacenter: string): readonly string[] {
    const { datacenter: own, primaryDatacenter, primaryGateways } = this.options;
    const near = this.gateways(own, false);
    if (datacenter !== primaryDatacenter) return this.stateOf(datacenter) ? near : [];
    return [...new Set([...near, ...this.gateways(primaryDatacenter, true), ...primaryGateways()])];
  }

  private gateways(datacenter: string, isRemote: boolean): readonly string[] {
    const gateways = this.stateOf(datacenter)?.gateways.filter(connectsServers) ?? [];
    return gateways
      .map((gateway) => endpointOf(gateway, { isRemote }))
      .toSorted((a, b) => Number(b.isHealthy) - Number(a.isHealthy))
      .map(({ address, port }) => joinHostPort(address, port));
  }

  private stateOf(datacenter: string): FederationState | undefined {
    const row = this.tables().entries.get(FEDERATION_STATE, unscoped(datacenter));
    if (!row) return undefined;
    const state = this.parsed.get(row) ?? (JSON.parse(row.value) as FederationState);
    this.parsed.set(row, state);
    return state;
  }
}
