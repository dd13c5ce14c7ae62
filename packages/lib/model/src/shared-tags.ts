import { WeakCache } from '@tribune/platform';

/** The copies of one instance's tags in its checks may have this size, and so may those that one write adds. */
export const COPIED_TAG_BYTES_MAX = 4 << 20;

/** Fewer tags cost less than the check that has them. */
const TAGS_MIN = 32;

const lists = new WeakCache<readonly string[]>();

/** Each check arrives with a copy of its instance's tags. This returns one list for all equal ones, as on the server that wrote them. */
export function sharedTags<Tags extends readonly string[] | null>(tags: Tags): Tags {
  if (!tags || tags.length < TAGS_MIN) return tags;
  return lists.obtain(JSON.stringify(tags), () => tags) as Tags;
}
