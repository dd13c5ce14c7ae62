import { isDeepStrictEqual } from 'node:util';
import { tagsProblem } from '@tribune/gossip/tags';
import {
  API_TAG,
  CLUSTER_TAG,
  COMPONENTS_TAG,
  MEMORY_TAG,
  MISSING_TAG,
  OWNER_TAG,
  servingTags,
  VERSION_TAG,
  type Member,
} from '@tribune/model';
import { messageOf, type Logger } from '@tribune/platform';
import type { MembershipApi } from '@tribune/protocol';

export type Tags = Member['tags'];

/** Only an owner that accepts attachments announces these. */
const LAYOUT_TAGS = [OWNER_TAG, MISSING_TAG, API_TAG, COMPONENTS_TAG];

export const without = (tags: Tags, names: readonly string[]): Tags =>
  Object.fromEntries(Object.entries(tags).filter(([name]) => !names.includes(name)));

/** Puts the owner's tags over those of `gossip`. If many segments leave no room for all, those that only inform are left out. */
export function withOwnersTags(own: Tags, owners: Tags): Tags {
  const all = { ...without(servingTags(own), [...LAYOUT_TAGS, CLUSTER_TAG, MEMORY_TAG]), ...owners };
  const fewer = [all, without(all, [VERSION_TAG]), without(all, [VERSION_TAG, API_TAG])];
  return fewer.find((tags) => tagsProblem(tags) === undefined) ?? without(all, [VERSION_TAG, API_TAG, MEMORY_TAG]);
}

/** Keeps the tags of a running `gossip` as they should be. */
export class TagSync {
  private isBusy = false;
  private failure = '';

  constructor(
    private readonly membership: () => Pick<MembershipApi, 'localMember' | 'setTags'>,
    private readonly wanted: (current: Tags) => Tags,
    private readonly logger: Logger,
  ) {}

  /** It never rejects, because the next call makes up for a failure. */
  async run(): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    const member = await this.membership()
      .localMember()
      .catch(() => undefined);
    this.isBusy = false;
    const next = member && this.wanted(member.tags);
    if (!next || isDeepStrictEqual(next, { ...member.tags })) return;
    const failure = await this.membership()
      .setTags(next)
      .then(() => '', messageOf);
    if (failure !== '' && failure !== this.failure) this.logger.warn('cannot announce the tags', { reason: failure });
    this.failure = failure;
  }
}
