import { unmappedAddress } from '@tribune/platform';
import type { CertificateRequest, EnrolmentApi } from '../api/enrolment';
import type { EnrolmentProto, Implementation } from './messages';
import { tokenOf } from './permission';
import { unary } from './server';

const NOTHING: CertificateRequest = { datacenter: '', node: '', publicKey: '', dnsNames: [], ipAddresses: [] };

/** `enrolment.v1` over gRPC. */
export function enrolmentService(api: EnrolmentApi): Implementation<EnrolmentProto['Enrolment']> {
  return {
    sign: unary((request, call) => api.sign(request, tokenOf(call))),
    configure: unary(({ introToken, certificate }, call) =>
      api.configure(introToken, certificate ?? NOTHING, unmappedAddress(call.getPeer())),
    ),
  };
}
