import type { ProxyState } from '@tribune/mesh';
import type { StoredName } from '@tribune/tenancy';
import { gatewayCertificate, isRouted } from './mesh-gateway/exported-services';

/** The certificate of a service, with its key. PEM. */
export interface LeafCertificate {
  readonly certificate: string;
  readonly privateKey: string;
}

/** By the name of the service. */
export type Certificates = ReadonlyMap<string, LeafCertificate>;

/** Whose certificate a proxy needs. */
export interface CertificateOwner {
  /** Its local name is empty for the certificate that the mesh gateways of a partition have in common. */
  readonly service: StoredName;
  /** Names by which clients outside of the mesh reach a gateway. @default none */
  readonly dnsNames?: readonly string[];
}

/** Those that `resourcesOf` uses. */
export function certificatesNeeded(state: ProxyState): readonly CertificateOwner[] {
  switch (state.kind) {
    case 'mesh-gateway':
      return state.exported.some(isRouted) ? [{ service: gatewayCertificate(state) }] : [];
    case 'terminating-gateway':
      return [...new Set(state.services.map(({ identity }) => identity))].map((service) => ({ service }));
    case 'ingress-gateway':
    case 'api-gateway':
      return [{ service: state.identity, dnsNames: state.dnsNames }];
    default:
      return [{ service: state.identity }];
  }
}

/** Without the services whose certificate is missing: the token of a gateway may be valid for some of them only. */
export function withCertificates(state: ProxyState, certificates: Certificates): ProxyState {
  if (state.kind === 'terminating-gateway')
    return { ...state, services: state.services.filter(({ identity }) => certificates.has(identity)) };
  if (state.kind !== 'mesh-gateway' || certificates.has(gatewayCertificate(state))) return state;
  return { ...state, exported: state.exported.filter((one) => !isRouted(one)) };
}
