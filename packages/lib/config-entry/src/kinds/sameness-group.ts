import { bool, list, omitEmpty, record, text, type ValueOf } from '@tribune/http-api';
import { localName, tenantNameProblem } from '@tribune/tenancy';
import { firstProblem, head, listOf, meta, metaProblems, type Kind } from '../kind';

const type = record('SamenessGroupConfigEntry', {
  ...head,
  DefaultForFailover: omitEmpty(bool),
  IncludeLocal: omitEmpty(bool),
  Members: list(record('SamenessGroupMember', { Partition: omitEmpty(text), Peer: omitEmpty(text) })),
  ...meta,
});
export type SamenessGroup = ValueOf<typeof type>;

/** Each member is one more Envoy cluster for every upstream that fails over to the group. */
const MEMBERS_MAX = 64;

/** Partitions and peered clusters that run the same services. As in Consul's community edition, none can be written without tenants. */
export const samenessGroup: Kind<SamenessGroup> = {
  kind: 'sameness-group',
  scope: 'partition',
  type,
  problemOf: (entry, _, hasTenants) =>
    firstProblem(
      () => (hasTenants ? undefined : 'sameness-groups are an enterprise-only feature'),
      () => nameProblem('Name', localName(entry.Name)),
      () => listOf(metaProblems(entry.Meta)),
      () => membersProblem(entry),
    ),
};

function nameProblem(title: string, name: string): string | undefined {
  const problem = name === '' ? 'is required' : tenantNameProblem(name);
  return problem && `${title} ${problem}`;
}

function membersProblem({ Members, IncludeLocal }: SamenessGroup): string | undefined {
  const members = Members ?? [];
  if (members.length === 0 && !IncludeLocal) return 'a sameness group must have at least one member';
  if (members.length > MEMBERS_MAX) return `a sameness group can have at most ${MEMBERS_MAX} members`;
  const found = new Set<string>();
  for (const [index, { Partition, Peer }] of members.entries()) {
    if ((Partition === '') === (Peer === '')) return `Members[${index}] must define exactly one of Partition or Peer`;
    const problem = Peer === '' ? nameProblem('Partition', Partition) : nameProblem('Peer', Peer);
    if (problem !== undefined) return `Members[${index}].${problem}`;
    const key = `${Partition}/${Peer}`.toLowerCase();
    if (found.has(key)) return `Members[${index}] is listed more than once`;
    found.add(key);
  }
  return undefined;
}
