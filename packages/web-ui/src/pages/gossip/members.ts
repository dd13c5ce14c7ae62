import type { RowOf } from '../../api/request';

export type Member = RowOf<'GET /v1/agent/members'>;

/** The names that `tribune members` uses, by number. */
const STATUS = ['none', 'alive', 'leaving', 'left', 'failed'] as const;
export type MemberStatus = (typeof STATUS)[number];

export const statusOf = ({ Status }: Member): MemberStatus => STATUS[Status] ?? 'none';
export const isServer = ({ Tags }: Member): boolean => Tags.role === 'consul';
/** Agents of Consul, and earlier ones of Tribune, announce only a version of Consul. */
export const versionOf = ({ Tags }: Member): string =>
  Tags.tribune === undefined ? (Tags.build ?? '').split(':')[0]! : `Tribune ${Tags.tribune}`;

/** An agent that still has to be replaced: the tag of Tribune's own ends with its name. */
export const isOfConsul = ({ Tags }: Member): boolean => !(Tags.build ?? '').endsWith(':tribune');

/** Who does not respond comes first. */
export const sortedMembers = (members: readonly Member[]): readonly Member[] =>
  members.toSorted(
    (a, b) =>
      Number(statusOf(a) === 'alive') - Number(statusOf(b) === 'alive') ||
      Number(isServer(b)) - Number(isServer(a)) ||
      (a.Name < b.Name ? -1 : 1),
  );
