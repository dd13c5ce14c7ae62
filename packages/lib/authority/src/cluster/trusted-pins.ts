import { clusterCaIn, trustedCertificates } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { pinOf } from './cluster-ca';

/** Returns the pins of the authorities that the cluster trusts, the active one first. Without `cluster_ca` there are none. */
export function trustedPins(tables: ReadTables): readonly string[] {
  const ca = clusterCaIn(tables);
  return ca ? trustedCertificates(ca).map(pinOf) : [];
}
