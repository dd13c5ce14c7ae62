import { Controller, Inject } from '@nestjs/common';
import { intermediateRequest } from '@tribune/http-api';
import type { AuthorityApi } from '@tribune/protocol';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import { AUTHORITY } from '../../../wiring/tokens';
import { byAuthority } from './authority-error';

/** Makes the certificate authorities of other datacenters part of this one's, so that all services trust each other. */
@Controller()
export class IntermediateController {
  constructor(@Inject(AUTHORITY) private readonly authority: AuthorityApi) {}

  /** Not in Consul. */
  @Serves('PUT /v1/internal/connect/intermediate')
  async sign(call: Call): Promise<Reply> {
    const given = decodeBytes(call, await call.body(), intermediateRequest, true, 'Request decoding failed: ');
    const request = { datacenter: given.Datacenter, publicKey: given.PublicKey };
    const issued = await byAuthority(() => this.authority.signIntermediate(request, call.caller.token));
    return json({ ClusterID: issued.clusterId, Certificate: issued.certificate });
  }
}
