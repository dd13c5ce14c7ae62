import { isIP } from 'node:net';
import { Controller, Inject } from '@nestjs/common';
import { toWrite } from '@tribune/acl';
import { serviceNameRecord } from '@tribune/config-entry';
import { chosenAddressesRequest } from '@tribune/http-api';
import { serverError } from '@tribune/platform/http-error';
import { EntryWrites } from '@tribune/replica';
import { checkDatacenter } from '../../answers/reads';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBody } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS } from '../../../wiring/tokens';
import { chooseAddresses } from './chosen-addresses';

/** Of one service, as in Consul. */
const ADDRESSES_MAX = 8;

/** On Kubernetes, a service is known by the address of its `Service` object, beside the one that it gets here. */
@Controller()
export class ChosenAddressesController {
  constructor(
    private readonly writes: EntryWrites,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('PUT /v1/internal/service-virtual-ip')
  async assign(call: Call): Promise<Reply> {
    const request = await decodeBody(call, chosenAddressesRequest, {
      bytesMax: this.options.limits.bodyBytesMax,
      isStrict: true,
      explainsNamespace: true,
    });
    checkDatacenter(request.Datacenter, this.options.datacenter);
    const tenant = call.tenantWith({ namespace: request.Namespace, partition: request.Partition });
    await call.caller.require(toWrite.mesh(call.qualifyNode('', tenant)));
    const addresses = request.ManualVIPs ?? [];
    if (addresses.length > ADDRESSES_MAX) {
      throw serverError(`cannot associate more than ${ADDRESSES_MAX} manual virtual IPs with the same service`);
    }
    // Consul's text; it does not contain the address.
    if (addresses.some((address) => isIP(address) === 0)) throw serverError('"<nil>" is not a valid ip address');
    const service = call.qualify(request.Service, tenant);
    const { found, unassignedFrom } = await chooseAddresses(this.writes, service, addresses, call.caller);
    const services = unassignedFrom.map((Name) => ({
      ServiceName: serviceNameRecord.print({ Name }, call.hasTenants),
      Peer: '',
    }));
    return json({ Found: found, UnassignedFrom: services.length > 0 ? services : null });
  }
}
