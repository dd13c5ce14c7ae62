import type { Member } from './member';

/** A server has a tag for each of its network segments: `sl_<name>` is its `host:port` there. */
const ADDRESS_TAG = 'sl_';

export const segmentAddressTag = (segment: string): string => `${ADDRESS_TAG}${segment}`;

/** The network segments that an agent is in. '' is the default one; all servers are there. */
export function segmentsOf({ tags }: Pick<Member, 'tags'>): readonly string[] {
  if (tags.role !== 'consul') return [tags.segment ?? ''];
  const further = Object.keys(tags).filter((tag) => tag.startsWith(ADDRESS_TAG));
  return ['', ...further.map((tag) => tag.slice(ADDRESS_TAG.length)).sort()];
}
