import { Controller, Inject } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import { segmentsOf } from '@tribune/model';
import type { MembershipApi } from '@tribune/protocol';
import { readOptions } from '../../read-options';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { MEMBERSHIP } from '../../../wiring/tokens';

/** The network segments of the datacenter: what its servers say of themselves in gossip. */
@Controller()
export class SegmentController {
  constructor(@Inject(MEMBERSHIP) private readonly membership: MembershipApi) {}

  @Serves('GET /v1/operator/segment')
  async list(call: Call): Promise<Reply> {
    readOptions(call, 0);
    await call.caller.require(toRead.operator());
    const members = await this.membership.members('lan');
    const servers = members.filter(({ tags, status }) => tags.role === 'consul' && status === 'alive');
    return json([...new Set(['', ...servers.flatMap(segmentsOf)])].sort());
  }
}
