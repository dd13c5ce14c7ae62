import { Controller, Inject } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import type { GOSSIP_EVENTS } from '@tribune/http-api';
import type { Detection, MembershipApi } from '@tribune/protocol';
import type { Call } from '../../call';
import { limitOf } from '../../limit';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { timeJson } from '../journal/entry.json';
import { MEMBERSHIP } from '../../../wiring/tokens';

/** How the failures of members came to be known to this agent. */
@Controller()
export class GossipLogController {
  constructor(@Inject(MEMBERSHIP) private readonly membership: MembershipApi) {}

  /** The newest first. */
  @Serves('GET /v1/operator/gossip/log')
  async list({ query, caller }: Call): Promise<Reply> {
    const limit = limitOf(query);
    await caller.require(toRead.operator());
    const pool = query.has('wan') ? 'wan' : 'lan';
    const node = query.get('node');
    const all = await this.membership.detections();
    const fitting = all.filter((one) => one.pool === pool && (node === '' || one.node === node));
    return json(fitting.slice(-limit).reverse().map(detectionJson));
  }
}

const detectionJson = ({ kind, node, by, timeMs }: Detection): Record<string, string> => ({
  Time: timeJson(timeMs),
  Node: node,
  Event: EVENTS[kind],
  ...(by !== undefined && { By: by }),
});

const EVENTS: Readonly<Record<Detection['kind'], (typeof GOSSIP_EVENTS)[number]>> = {
  probeFailed: 'probe failed',
  suspected: 'suspected',
  confirmed: 'confirmed',
  refuted: 'refuted',
  failed: 'failed',
  joined: 'joined',
  left: 'left',
};
