import { Controller } from '@nestjs/common';
import { tenancyRequest } from '@tribune/http-api';
import { TENANCY } from '@tribune/model';
import { Fence, Writes } from '@tribune/replica';
import { hasTenants } from '@tribune/state-store';
import type { Call } from '../../call';
import { decodeBytes } from '../../decode-body';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';

const TOPICS = [{ kind: 'entries', of: TENANCY.kind }] as const;

/** The switch for namespaces and admin partitions. */
@Controller()
export class TenancyController {
  constructor(
    private readonly fence: Fence,
    private readonly writes: Writes,
  ) {}

  @Serves('GET /v1/operator/tenancy')
  async read(): Promise<Reply> {
    const { value } = await this.fence.read(TOPICS, false, hasTenants);
    return json({ Enabled: value });
  }

  @Serves('PUT /v1/operator/tenancy')
  async set(call: Call): Promise<Reply> {
    const { Enabled } = decodeBytes(call, await call.body(), tenancyRequest, true, 'error parsing tenancy setting: ');
    await this.writes.ask(
      Enabled ? { type: 'entry-set', ...TENANCY, value: '{}' } : { type: 'entry-delete', ...TENANCY },
      call.caller,
    );
    return this.read();
  }
}
