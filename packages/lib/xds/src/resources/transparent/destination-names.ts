import type { CommonState, Destination } from '@tribune/mesh';
import { serviceServerName } from '@tribune/model';
import { inDefaultTenant, type StoredName } from '@tribune/tenancy';

/** The cluster of one address outside of the mesh, and the name by which a terminating gateway knows it. */
export const destinationCluster = (
  service: StoredName,
  address: string,
  { datacenter, trustDomain }: CommonState,
): string =>
  serviceServerName({ service, subset: `destination.${address.replace(/[.:]/g, '-')}`, datacenter }, trustDomain);

/** Requests to a port share their routes: the name of the host decides which destination is meant. */
export const sharedRoutes = ({ port }: Pick<Destination, 'port'>, state: CommonState): string =>
  destinationCluster(inDefaultTenant('~http'), String(port), state);
