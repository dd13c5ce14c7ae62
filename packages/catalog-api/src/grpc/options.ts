import type { AddressRules } from '@tribune/platform';

export interface PublicApiOptions {
  readonly datacenter: string;
  /** The node to which `Near: _agent` refers in prepared queries. */
  readonly nodeName: string;
  /** Its network segment, which templates of prepared queries can use. @default the default one */
  readonly segment?: string;
  /** How long a call waits for a leader before it fails with UNAVAILABLE. Milliseconds. */
  readonly leaderHoldMs: number;
  /** `limits.kv_max_value_size` @default 512 KiB */
  readonly valueBytesMax?: number;
  /** `session_ttl_min` @default 10 s */
  readonly sessionTtlMinNs?: number;
  /** Where servers may connect for the checks of leased instances. @default to all but the special addresses */
  readonly checkNetworks?: AddressRules;
}

export const publicApiDefaults: PublicApiOptions = {
  datacenter: 'dc1',
  nodeName: '',
  leaderHoldMs: 7_000,
};
