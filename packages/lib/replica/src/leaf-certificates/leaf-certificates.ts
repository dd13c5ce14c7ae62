import { hash } from 'node:crypto';
import { CERTIFICATE_ROOT } from '@tribune/model';
import { BoundedMap } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import { TENANT_KINDS, tenantIdOf } from '@tribune/state-store';
import { isQualified, tenantOf } from '@tribune/tenancy';
import { ReplicaError } from '../topic-leases';
import type { Leaf, LeafOwner } from './leaf';
import { RenewedLeaf, type LeafCollaborators, type LeafQuestion } from './renewed-leaf';

const TOPICS = [{ kind: 'entries', of: CERTIFICATE_ROOT }] as const;
const TENANT_TOPICS = [...TOPICS, ...TENANT_KINDS.map((of) => ({ kind: 'entries', of }) as const)];
/** The one that was not used for the longest time is forgotten first. */
const LEAVES_MAX = 10_000;

interface KnownLeaf {
  readonly renewed: RenewedLeaf;
  /** A later tenant with the same name must not get the private key. */
  readonly tenantId: string | undefined;
}

/**
 * The certificates of the services on an agent, with their keys. All who ask for the same owner share one, so each of them must have write
 * access to it: check that first.
 */
export class LeafCertificates {
  /** How many were issued, and how often that failed. */
  readonly renewals = { succeeded: 0, failed: 0 };
  private readonly leaves = new BoundedMap<string, KnownLeaf>({
    sizeMax: LEAVES_MAX,
    isPinned: ({ renewed }) => renewed.isWaitedFor,
  });

  constructor(private readonly collaborators: LeafCollaborators) {}

  /** All that have not expired. */
  get valid(): readonly Leaf[] {
    return [...this.leaves.values()].flatMap(({ renewed }) => renewed.valid ?? []);
  }

  /** One that can be used now. */
  async current(owner: LeafOwner, token: string): Promise<Leaf> {
    try {
      return await this.collaborators.view.withTopics(topicsOf(owner), () => this.of(owner, token).current(token));
    } catch (thrown) {
      // Without servers, nobody knows whether there is another root.
      const valid = (this.leaves.get(keyOf(owner)) ?? this.leaves.get(keyOf(owner, token)))?.renewed.valid;
      if (thrown instanceof ReplicaError && valid) return valid;
      throw thrown;
    }
  }

  /** Resolves with a later certificate than that of the given index, or with the last one when `signal` is aborted. */
  async next(owner: LeafOwner, question: LeafQuestion): Promise<Leaf> {
    return this.collaborators.view.withTopics(topicsOf(owner), () => this.of(owner, question.token).next(question));
  }

  /** If this agent may not read the tenant, only requests with the same token are known to be of the same one. */
  private of(owner: LeafOwner, token: string): RenewedLeaf {
    const tenantId = tenantIdOf(this.collaborators.view.tables, tenantOf(owner.service));
    const key = keyOf(owner, tenantId === undefined ? token : undefined);
    const known = this.leaves.get(key);
    if (known && known.tenantId === tenantId) return known.renewed;
    const renewed = new RenewedLeaf(owner, this.collaborators, this.renewals);
    this.leaves.set(key, { renewed, tenantId });
    return renewed;
  }
}

const topicsOf = ({ service }: LeafOwner): readonly Topic[] => (isQualified(service) ? TENANT_TOPICS : TOPICS);

const keyOf = ({ service, dnsNames = [] }: LeafOwner, token?: string): string =>
  JSON.stringify([service, dnsNames, token === undefined ? null : hash('sha256', token)]);
