import { Controller } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import { RPC_METHODS } from '@tribune/model';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';

@Controller()
export class RpcMethodsController {
  @Serves('GET /v1/internal/rpc/methods')
  async list({ caller }: Call): Promise<Reply> {
    await caller.require(toRead.operator());
    return json(RPC_METHODS);
  }
}
