import { isDeepStrictEqual } from 'node:util';
import { CLUSTER_TAG, type Member } from '@tribune/model';
import { messageOf, type Logger } from '@tribune/platform';

type Tags = Member['tags'];

/** Where a server's tags are kept: in gossip itself, or where they outlast a gossip in another process. */
export interface TagStore {
  localMember(): Promise<Pick<Member, 'tags'>>;
  setTags(tags: Tags): Promise<void>;
}

/** Changes the gossip tags of this server. Changes run one after the other, so that none undoes another. */
export class OwnTags {
  private changing: Promise<void> = Promise.resolve();

  constructor(
    private readonly membership: TagStore,
    private readonly logger: Logger,
  ) {}

  /** `subject` completes the warning "the other agents were not told". */
  change(subject: string, next: (tags: Tags) => Tags): void {
    this.changing = this.changing.then(async () => {
      try {
        const { tags } = await this.membership.localMember();
        const changed = next(tags);
        if (!isDeepStrictEqual(changed, tags)) await this.membership.setTags(changed);
      } catch (error) {
        this.logger.warn(`the other agents were not told ${subject}`, { reason: messageOf(error) });
      }
    });
  }

  announceCluster(id: string | undefined): void {
    this.change('the cluster of this server', ({ [CLUSTER_TAG]: _former, ...tags }) =>
      id === undefined ? tags : { ...tags, [CLUSTER_TAG]: id },
    );
  }
}
