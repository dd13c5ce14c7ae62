import type { AnswerTo } from '../../../api/request';
import { accessOf, isWildcard, type Access, type Rule } from '../intentions/rule';

/** `Source` is `proxy-registration` if a proxy names it as an upstream. */
export type TopologyRow = NonNullable<AnswerTo<'GET /v1/internal/ui/service-topology/{service}'>['Upstreams']>[number];

export interface Neighbour {
  readonly name: string;
  readonly access: Access;
  /** A registration says that one calls the other; otherwise only a rule is about both. */
  readonly isRegistered: boolean;
}

const ORDER: readonly Access[] = ['allow', 'some', 'deny'];

/** The services on one side: those that the topology knows, and those that a rule names. */
export function neighboursOf(
  rows: readonly TopologyRow[],
  rules: readonly Rule[],
  side: 'SourceName' | 'DestinationName',
): readonly Neighbour[] {
  const found = new Map<string, Neighbour>();
  for (const rule of rules) {
    const name = rule[side];
    const isOther = !isWildcard(rule.SourceName) && !isWildcard(rule.DestinationName) && !rule.SourcePeer;
    if (isOther && !found.has(name)) found.set(name, { name, access: accessOf(rule), isRegistered: false });
  }
  for (const { Name: name, Source, Intention } of rows) {
    const access = Intention.HasPermissions ? 'some' : Intention.Allowed ? 'allow' : 'deny';
    found.set(name, { name, access, isRegistered: Source === 'proxy-registration' });
  }
  const rank = ({ access }: Neighbour): number => ORDER.indexOf(access);
  return [...found.values()].sort((a, b) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1));
}
