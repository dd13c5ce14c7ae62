import type { FeedRequest, Topic } from '@tribune/protocol';
import { Replica } from '@tribune/state-store';
import { BaseView } from './base-view';
import type { FeedView, ReplicaCollaborators, ReplicaOptions } from './feed-view';
import { PartialView } from './partial-view';

const ALL_ID = 1;
const ALL = [ALL_ID];

/** A replica of the whole state. */
class FullView extends BaseView {
  constructor(options: ReplicaOptions, collaborators: ReplicaCollaborators) {
    super(new Replica('full'), options, collaborators);
    this.replica.subscribe(ALL_ID, { kind: 'all' });
  }

  /** Waits only for the first snapshot: before it, the tables are empty. */
  override require(_topics: readonly Topic[]): Promise<void> | undefined {
    return this.filled(ALL);
  }

  override withTopics<T>(topics: readonly Topic[], read: () => T | Promise<T>): T | Promise<T> {
    const ready = this.require(topics);
    return ready ? ready.then(read) : read();
  }

  protected override requests(): readonly FeedRequest[] {
    return [this.subscription({ id: ALL_ID, topic: { kind: 'all' } })];
  }

  protected override isFilled(): boolean {
    return this.replica.isReady(ALL_ID);
  }
}

export function createReplica(options: ReplicaOptions, collaborators: ReplicaCollaborators): FeedView {
  return options.topics === 'all' ? new FullView(options, collaborators) : new PartialView(options, collaborators);
}
