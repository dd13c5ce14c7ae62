import { Controller } from '@nestjs/common';
import { toWrite } from '@tribune/acl';
import { writeFreezeRequest } from '@tribune/http-api';
import { areWritesFrozen, WRITE_FREEZE } from '@tribune/model';
import { Fence, Writes } from '@tribune/replica';
import type { Call } from '../../call';
import { decodeBytes } from '../../decode-body';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';

/** Stops the datacenter's writes for a rollback to Consul. */
@Controller()
export class WriteFreezeController {
  constructor(
    private readonly fence: Fence,
    private readonly writes: Writes,
  ) {}

  @Serves('PUT /v1/operator/write-freeze')
  async set(call: Call): Promise<Reply> {
    await call.caller.require(toWrite.operator());
    const { Enabled } = decodeBytes(call, await call.body(), writeFreezeRequest, true, 'error parsing the freeze: ');
    const { value: wasEnabled } = await this.fence.read([{ kind: 'settings' }], false, areWritesFrozen);
    const store = (): Promise<boolean> =>
      this.writes.ask({ type: 'setting', name: WRITE_FREEZE, value: String(Enabled) }, call.caller);
    if (Enabled !== wasEnabled) await store();
    // Writes were admitted until the freeze was applied. They precede this second command in the log.
    if (Enabled) await store();
    return json({ Enabled });
  }
}
