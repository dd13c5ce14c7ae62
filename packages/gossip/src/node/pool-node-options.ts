import type { Clock, Logger, Random, StateFiles } from '@tribune/platform';
import type { PoolOptions } from '../config/gossip-options';
import { type Profile, PROFILES } from '../config/profiles';
import type { Alive, Endpoint } from '../core/messages';
import type { Fact } from '../core/ready';
import type { SwimConfig } from '../core/swim-config';
import type { GossipMetrics } from '../metrics';
import type { KeyringFile } from './keyring-file';
import type { SerfConfig } from '../serf/serf-config';
import type { MemberChange } from '../serf/serf-members';
import type { EventMessage, QueryMessage } from '../serf/serf-messages';
import type { Tags } from '../serf/tags-codec';
import type { FarMembers } from '../transport/far-members';
import type { PoolTransport } from '../transport/pool-transport';
import type { StreamSecurity } from '../transport/codec/stream-codec';

/**
 * `[pMin, pMax, pCur, dMin, dMax, dCur]`: memberlist 1 to 5, using 2 (all members understand it, and newer features
 * depend on the maximum of the receiver); serf 2 to 5, using 4. A Consul agent announces the same values.
 */
const VERSIONS = [1, 5, 2, 2, 5, 4];
const BROADCASTS_MAX = 8192;
const RELAYS_MAX = 4096;
/** Several times the largest pool that was tested. */
const MEMBERS_MAX = 65_536;

export const knobsOf = (options: PoolOptions): Profile => ({ ...PROFILES[options.profile], ...options.overrides });

export function swimConfig(knobs: Profile, name: string, self: Endpoint, packetOverheadBytes: number): SwimConfig {
  return {
    ...knobs,
    name,
    ...self,
    versions: VERSIONS,
    packetOverheadBytes,
    broadcastQueueMax: BROADCASTS_MAX,
    relaysMax: RELAYS_MAX,
    membersMax: MEMBERS_MAX,
  };
}

export interface PoolNodeOptions {
  /** In logs and metrics. */
  readonly pool: string;
  readonly name: string;
  readonly bindAddress: string;
  readonly advertiseAddress: string | undefined;
  readonly port: number;
  readonly advertisePort: number | undefined;
  readonly knobs: Profile;
  readonly serf: Partial<SerfConfig> | undefined;
  readonly tags: Tags;
  readonly security: StreamSecurity;
  readonly snapshotPath: string | undefined;
  readonly rejoinAfterLeave: boolean;
}

export interface PoolNodeCollaborators {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: GossipMetrics;
  readonly files: StateFiles;
  readonly keys: KeyringFile | undefined;
  readonly memberChanged: (change: MemberChange) => void;
  readonly noticed: (fact: Fact) => void;
  readonly userEvent: (event: EventMessage) => void;
  /** Most members know another agent with this name. */
  readonly nameLost: () => void;
  readonly nameClaimed?: () => void;
  /** The server at this address has refused the pool of a partition, because tenancy is disabled. */
  readonly tenancyOff?: (server: string, hasJoined: boolean) => void;
  /** Why a member must not enter the pool; undefined accepts it. */
  readonly admit: (alive: Alive) => string | undefined;
  /** @default all members answer at their address */
  readonly far?: FarMembers | undefined;
  /** The transport of the pool whose port this one shares. @default it has its own port */
  readonly host?: PoolTransport | undefined;
  /** A user query addressed to this member; `PoolNode.answer` answers it. */
  readonly asked: (query: QueryMessage) => void;
}
