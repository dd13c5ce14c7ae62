import { Controller, Inject } from '@nestjs/common';
import { FROM_PRIMARY, PrimaryDatacenter, statusNamed, type PrimaryStatus } from '@tribune/federation';
import { REPLICATION_STATUS } from '@tribune/model';
import { Fence } from '@tribune/replica';
import { AclReads } from '../acl/acl-reads';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS } from '../../../wiring/tokens';

const TOPICS = [{ kind: 'entries', of: REPLICATION_STATUS }] as const;
const NEVER = '0001-01-01T00:00:00Z';

@Controller()
export class ReplicationController {
  constructor(
    private readonly acl: AclReads,
    private readonly fence: Fence,
    private readonly primary: PrimaryDatacenter,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  /** How far this datacenter is behind the primary one. Needs no token, as in Consul. */
  @Serves('GET /v1/acl/replication')
  async ofAccessControl(): Promise<Reply> {
    this.acl.requireEnabled();
    const { isHere, name } = this.primary;
    const { value: status } = await this.fence.read(TOPICS, true, (tables) =>
      statusNamed<PrimaryStatus>(tables, FROM_PRIMARY),
    );
    const hasTokens = this.options.replicatesTokens === true;
    const known = isHere || status?.source !== name ? undefined : status;
    return json({
      Enabled: !isHere,
      Running: !isHere,
      SourceDatacenter: isHere ? '' : name,
      ReplicationType: isHere ? '' : hasTokens ? 'tokens' : 'policies',
      ReplicatedIndex: known?.policies ?? 0,
      ReplicatedRoleIndex: known?.roles ?? 0,
      ReplicatedTokenIndex: hasTokens ? (known?.tokens ?? 0) : 0,
      LastSuccess: known?.lastSuccess ?? NEVER,
      LastError: known?.lastError ?? NEVER,
      LastErrorMessage: known?.lastErrorMessage ?? '',
    });
  }
}
