import { CLUSTER_ID } from '@tribune/model';
import type { Random } from '@tribune/platform';
import { storedClusterId, type ClusterIdentity } from '../server/identity/cluster-identity';
import type { DutyCollaborators } from './duty';
import { RetriedDuty } from './retried-duty';

/**
 * Keeps the cluster ID in the state equal to that of the log. The first leader draws it, and uses it only once it is committed, so
 * that a cluster never has two. A restore brings the ID of the backup's cluster, which may still be running, so it is replaced.
 */
export class KeepClusterId extends RetriedDuty {
  readonly name = 'keep-cluster-id';

  constructor(
    private readonly identity: Pick<ClusterIdentity, 'id' | 'adopt'>,
    private readonly random: Random,
    duty: DutyCollaborators,
  ) {
    super(duty);
  }

  protected async attempt(): Promise<string | undefined> {
    const { view, propose } = this.duty;
    const stored = storedClusterId(view.tables);
    const id = this.identity.id ?? stored ?? this.random.uuid();
    if (id !== stored) {
      const value = JSON.stringify(id);
      const result = await propose({ type: 'entry-set', ...CLUSTER_ID, value }, 'the ID of this cluster');
      if (result.kind !== 'applied') return result.reason;
    }
    this.identity.adopt(id);
    return undefined;
  }
}
