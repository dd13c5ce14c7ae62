// Made by bin/api-types.mjs from the operations in `http-api`.

export interface ServiceHealth {
  readonly Node: Node;
  readonly Service: Instance;
  readonly Checks: readonly Check[];
}

export interface Node {
  readonly ID: string;
  readonly Node: string;
  readonly Address: string;
  readonly TaggedAddresses: Readonly<Record<string, string>> | null;
  readonly Meta: Readonly<Record<string, string>> | null;
  readonly Datacenter: string;
  readonly CreateIndex: number;
  readonly ModifyIndex: number;
  readonly Locality?: {
    readonly Region?: string;
    readonly Zone?: string;
  };
  readonly Partition?: string;
}

export interface Instance {
  readonly ID: string;
  readonly Service: string;
  readonly Tags: readonly string[];
  readonly Address: string;
  readonly Meta: Readonly<Record<string, string>> | null;
  readonly Weights: {
    readonly Passing: number;
    readonly Warning: number;
  };
  readonly EnableTagOverride: boolean;
  readonly Proxy: unknown;
  readonly Connect: {
    readonly Native?: boolean;
  };
  readonly PeerName: string;
  readonly CreateIndex: number;
  readonly ModifyIndex: number;
  readonly Kind?: string;
  readonly TaggedAddresses?: Readonly<
    Record<
      string,
      {
        readonly Address: string;
        readonly Port: number;
      }
    >
  >;
  readonly Port?: number;
  readonly Ports?: readonly {
    readonly Name: string;
    readonly Port: number;
    readonly Default: boolean;
  }[];
  readonly SocketPath?: string;
  readonly Locality?: {
    readonly Region?: string;
    readonly Zone?: string;
  };
  /** Unhealthy, but kept in responses because too many instances of its service are unhealthy */
  readonly Protected?: boolean;
  readonly Partition?: string;
  readonly Namespace?: string;
}

export interface Check {
  readonly Node: string;
  readonly CheckID: string;
  readonly Name: string;
  /** `passing`, `warning` or `critical` */
  readonly Status: string;
  readonly Notes: string;
  readonly Output: string;
  readonly ServiceID: string;
  readonly ServiceName: string;
  readonly ServiceTags: readonly string[];
  readonly Type: string;
  readonly ExposedPort: number;
  readonly Definition: unknown;
  readonly CreateIndex: number;
  readonly ModifyIndex: number;
  readonly Interval: string;
  readonly Timeout: string;
  readonly Partition?: string;
  readonly Namespace?: string;
}

export interface KVPair {
  readonly LockIndex: number;
  readonly Key: string;
  readonly Flags: number;
  readonly Value: string | null;
  readonly CreateIndex: number;
  readonly ModifyIndex: number;
  readonly Session?: string;
  readonly Partition?: string;
  readonly Namespace?: string;
}

export interface LeasedInstance {
  readonly ID: string;
  /** To renew, change or release the registration */
  readonly Lease: string;
  readonly TTL: string;
  readonly Address: string;
  readonly Node: string;
  /** A renewal has this while the instance is in maintenance */
  readonly MaintenanceReason?: string;
  /** A renewal has this. If it falls, a restore has undone changes */
  readonly ModifyIndex?: number;
}

/** Where requests go. */
export type ApiPath =
  | `/v1/health/service/${string}`
  | `/v1/kv/${string}`
  | `/v1/lease/list`
  | `/v1/agent/check/deregister/${string}`
  | `/v1/agent/check/pass/${string}`
  | `/v1/agent/service/deregister/${string}`
  | `/v1/agent/service/maintenance/${string}`
  | `/v1/agent/service/register`
  | `/v1/catalog/instance/${string}/${string}`
  | `/v1/lease/register`
  | `/v1/lease/release/${string}`
  | `/v1/lease/renew/${string}`
  | `/v1/session/create`
  | `/v1/session/destroy/${string}`
  | `/v1/session/renew/${string}`
  | `/v1/txn`;
