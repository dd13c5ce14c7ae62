import type { Message } from '../core/message';
import type { Raft } from '../core/raft';

export type GatedMessage = Pick<Message, 'type' | 'from' | 'term'>;
export type GatedCore = Pick<Raft, 'term' | 'leaderId' | 'configuration'>;

/** Decides which messages and snapshots reach the core, which trusts every sender to have the same log. */
export interface PeerGate {
  /** `cluster` is the cluster ID that the sender has named, if any. */
  admits(message: GatedMessage, cluster: string | undefined, core: GatedCore): boolean;
}
