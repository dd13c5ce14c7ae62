import { Inject, Injectable } from '@nestjs/common';
import { AccessError, forbidden } from '@tribune/acl';
import {
  createIntention,
  deleteIntention,
  deleteIntentionById,
  exactIntention,
  putIntention,
  serviceIntentions,
  updateIntention,
  type Intention,
  type IntentionChange,
  type Pair,
} from '@tribune/config-entry';
import type { StoredEntries } from '@tribune/config-entry/stored-entries';
import type { Clock, Random } from '@tribune/platform';
import { serverError } from '@tribune/platform/http-error';
import type { Requester } from '@tribune/replica';
import { requireIndex } from '../../../core/calls/refusals';
import { CLOCK, RANDOM } from '../../../wiring/tokens';
import { EntryChanges, type PlannedChange } from './entry-changes';

/** Changes of single intentions, which are stored as the sources of `service-intentions` entries. */
@Injectable()
export class IntentionService {
  constructor(
    private readonly changes: EntryChanges,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(RANDOM) private readonly random: Random,
  ) {}

  /** `cas` is the index that the intention must still have, or 0 if it must not exist. */
  put(intention: Intention, by: Requester, cas?: number): Promise<void> {
    const { SourceName: source, DestinationName: destination } = intention;
    return this.apply((entries) => {
      requireUnchanged(entries, { source, destination }, cas);
      return planned(putIntention(entries.get(serviceIntentions, destination), intention));
    }, by);
  }

  delete(pair: Pair, by: Requester, cas?: number): Promise<void> {
    return this.apply((entries) => {
      requireUnchanged(entries, pair, cas);
      return planned(deleteIntention(entries.get(serviceIntentions, pair.destination), pair.source));
    }, by);
  }

  /** Returns the id of the new intention. */
  async create(intention: Intention, by: Requester): Promise<string> {
    const stamp = { id: this.random.uuid(), time: this.now() };
    await this.apply(
      (entries) =>
        planned(createIntention(entries.get(serviceIntentions, intention.DestinationName), intention, stamp)),
      by,
    );
    return stamp.id;
  }

  update(id: string, intention: Intention, by: Requester): Promise<void> {
    const stamp = { id, time: this.now() };
    return this.apply((entries) => planned(updateIntention(entries.ofKind(serviceIntentions), intention, stamp)), by);
  }

  deleteById(id: string, by: Requester): Promise<void> {
    return this.apply((entries) => planned(deleteIntentionById(entries.ofKind(serviceIntentions), id)), by);
  }

  private async apply(plan: Parameters<EntryChanges['apply']>[1], by: Requester): Promise<void> {
    try {
      await this.changes.apply(serviceIntentions, plan, by);
    } catch (error) {
      // As in Consul, this refusal does not name the service.
      if (error instanceof AccessError && error.code === 'DENIED') throw forbidden();
      throw error;
    }
  }

  private now(): string {
    return new Date(this.clock.wallMs()).toISOString();
  }
}

function requireUnchanged(entries: StoredEntries, pair: Pair, cas: number | undefined): void {
  if (cas === undefined) return;
  requireIndex(cas, exactIntention(entries.stored(serviceIntentions), pair)?.ModifyIndex, 'intention');
}

function planned(change: IntentionChange): PlannedChange | undefined {
  switch (change.type) {
    case 'write':
      return { name: change.entry.Name, entry: change.entry };
    case 'delete':
      return { name: change.name, entry: undefined };
    case 'none':
      return undefined;
    case 'refused':
      throw serverError(change.problem);
  }
}
