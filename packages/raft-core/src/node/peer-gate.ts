import type { Message } from '../core/message';
import type { Raft } from '../core/raft';

export type GatedMessage = Pick<Message, 'type' | 'from' | 'term'>;
export type GatedCore = Pick<Raft, 'term' | 'leaderId' | 'configuration'>;

/** What every message says about its sender, as far as that server knows it. */
export interface SenderFacts {
  readonly cluster?: string | undefined;
  /** The mode that is stored in its state. */
  readonly aclMode?: string | undefined;
}

/** Decides which messages and snapshots reach the core, which trusts every sender to have the same log. */
export interface PeerGate {
  admits(message: GatedMessage, sender: SenderFacts, core: GatedCore): boolean;
}
