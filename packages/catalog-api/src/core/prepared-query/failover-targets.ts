import type { ServiceQuery } from '@tribune/http-api';

/** Where a query looks next: another datacenter, the services that a peer exports, or (with the peer '') another tenant here. */
export type FailoverTarget = ({ readonly datacenter: string } | { readonly peer: string }) & {
  readonly partition?: string;
  readonly namespace?: string;
};

/** Returns a datacenter that the query names, and that is none of these. A server can forget one that is down, or not have met it yet. */
export const unknownDatacenter = (
  { Datacenters, Targets }: ServiceQuery['Failover'],
  known: readonly string[],
): string | undefined =>
  (Datacenters?.length ? Datacenters : (Targets ?? []).map(({ Datacenter }) => Datacenter)).find(
    (name) => name !== '' && !known.includes(name),
  );

/** The places in the order in which they are tried. `others`: the other datacenters, the nearest first. */
export function failoverTargets(
  { NearestN, Datacenters, Targets }: ServiceQuery['Failover'],
  others: readonly string[],
): readonly FailoverTarget[] {
  const nearest = others.slice(0, Math.max(0, NearestN));
  const given: NonNullable<typeof Targets> = Datacenters?.length
    ? Datacenters.map((Datacenter) => ({ Datacenter, Peer: '' }))
    : (Targets ?? []);
  const chosen = given.flatMap(({ Datacenter: datacenter, Peer: peer, Partition, Namespace }): FailoverTarget[] => {
    const tenant = { ...(Partition && { partition: Partition }), ...(Namespace && { namespace: Namespace }) };
    if (datacenter !== '' && !others.includes(datacenter)) return [];
    if (peer !== '' || (datacenter === '' && (Partition || Namespace))) return [{ peer, ...tenant }];
    return datacenter === '' || nearest.includes(datacenter) ? [] : [{ datacenter, ...tenant }];
  });
  return [...nearest.map((datacenter) => ({ datacenter })), ...chosen];
}
