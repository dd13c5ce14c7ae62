import { CodedError } from '@tribune/platform';

/** An agent has a partition, and the server at this gossip address says that the cluster has none. */
export class TenancyOffError extends CodedError<{ code: 'TENANCY_OFF'; server: string }> {
  constructor(server: string) {
    super({ code: 'TENANCY_OFF', server }, 'partition is set, but namespaces and admin partitions are not enabled');
  }
}
