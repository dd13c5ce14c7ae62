import type { NodeRow } from '../../live/rows';
import { nodes } from '../../live/tables';
import type { Instance } from './instance';

/** `eu/a`, as `?locality=` takes it: that of its registration, or else of its node. '' if neither has one. */
export function localityOf({ Node, Service }: Instance): string {
  const own = Service.Locality as NodeRow['Locality'];
  const { Region, Zone } = own ?? nodes.get(Node.Node)?.value.Locality ?? {};
  return [Region, Zone].filter(Boolean).join('/');
}
