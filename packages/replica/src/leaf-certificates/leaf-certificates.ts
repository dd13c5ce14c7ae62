import { CERTIFICATE_ROOT } from '@tribune/model';
import { BoundedMap } from '@tribune/platform';
import { ReplicaError } from '../topic-leases';
import type { Leaf, LeafOwner } from './leaf';
import { RenewedLeaf, type LeafCollaborators, type LeafQuestion } from './renewed-leaf';

const TOPICS = [{ kind: 'entries', of: CERTIFICATE_ROOT }] as const;
/** The one that was not used for the longest time is forgotten first. */
const LEAVES_MAX = 10_000;

/**
 * The certificates of the services on an agent, with their keys. All who ask for the same owner share one, so each of them must have write
 * access to it: check that first.
 */
export class LeafCertificates {
  /** How many were issued, and how often that failed. */
  readonly renewals = { succeeded: 0, failed: 0 };
  private readonly leaves = new BoundedMap<string, RenewedLeaf>({
    sizeMax: LEAVES_MAX,
    isPinned: (leaf) => leaf.isWaitedFor,
  });

  constructor(private readonly collaborators: LeafCollaborators) {}

  /** All that have not expired. */
  get valid(): readonly Leaf[] {
    return [...this.leaves.values()].flatMap(({ valid }) => valid ?? []);
  }

  /** One that can be used now. */
  async current(owner: LeafOwner, token: string): Promise<Leaf> {
    const leaf = this.of(owner);
    try {
      return await this.collaborators.view.withTopics(TOPICS, () => leaf.current(token));
    } catch (thrown) {
      // Without servers, nobody knows whether there is another root.
      if (thrown instanceof ReplicaError && leaf.valid) return leaf.valid;
      throw thrown;
    }
  }

  /** Resolves with a later certificate than that of the given index, or with the last one when `signal` is aborted. */
  async next(owner: LeafOwner, question: LeafQuestion): Promise<Leaf> {
    return this.collaborators.view.withTopics(TOPICS, () => this.of(owner).next(question));
  }

  private of(owner: LeafOwner): RenewedLeaf {
    const key = JSON.stringify([owner.service, owner.dnsNames ?? []]);
    const leaf = this.leaves.get(key) ?? new RenewedLeaf(owner, this.collaborators, this.renewals);
    this.leaves.set(key, leaf);
    return leaf;
  }
}
