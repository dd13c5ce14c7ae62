import { Controller } from '@nestjs/common';
import { bootstrapRequest } from '@tribune/http-api';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import { AclReads } from './acl-reads';
import { BootstrapService } from './bootstrap.service';

@Controller()
export class BootstrapController {
  constructor(
    private readonly reads: AclReads,
    private readonly service: BootstrapService,
  ) {}

  /** Tribune's own. It tells nobody more than the attempt would. */
  @Serves('GET /v1/acl/bootstrap')
  async isAllowed(): Promise<Reply> {
    this.reads.requireEnabled();
    return json({ Allowed: await this.service.isAllowed() });
  }

  @Serves('PUT /v1/acl/bootstrap')
  async bootstrap(call: Call): Promise<Reply> {
    this.reads.requireEnabled();
    const body = await call.body();
    const given =
      body.length === 0
        ? bootstrapRequest.zero
        : decodeBytes(call, body, bootstrapRequest, true, 'Request decoding failed: ');
    const token = await this.service.bootstrap(given.BootstrapSecret, call.caller, call.hasTenants);
    return json({ ID: (token as { readonly SecretID: string }).SecretID, ...token });
  }
}
