import type { RowOf } from '../../api/request';

export type Query = RowOf<'GET /v1/query'>;

export const isTemplate = ({ Template }: Query): boolean => Boolean(Template?.Type);

/** A template's name is the prefix of the names that it answers. A query without a name is called by its ID. */
export const nameOf = (query: Query): string => (isTemplate(query) ? `${query.Name}*` : query.Name || query.ID!);

/** Returns where the query looks when the local datacenter has no healthy instance, in that order. */
export function failoverText({ Service }: Query): string {
  const { NearestN = 0, Datacenters, Targets } = Service?.Failover ?? {};
  const targets = (Targets ?? []).map(({ Peer, Datacenter, Partition, Namespace }) =>
    [Peer && `peer ${Peer}`, Datacenter, Partition && `partition ${Partition}`, Namespace && `namespace ${Namespace}`]
      .filter(Boolean)
      .join(' '),
  );
  return [
    ...(Service?.SamenessGroup ? [`sameness group ${Service.SamenessGroup}`] : []),
    ...(NearestN > 0 ? [NearestN === 1 ? 'the nearest datacenter' : `the ${NearestN} nearest datacenters`] : []),
    ...(Datacenters ?? []),
    ...targets,
  ].join(', then ');
}
