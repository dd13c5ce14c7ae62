/**
 * Configures Envoy proxies.
 * @packageDocumentation
 */
export { resourcesOf, type Resources } from './resources/resources';
export {
  certificatesNeeded,
  type CertificateOwner,
  type Certificates,
  type LeafCertificate,
} from './resources/certificates';
export { envoyAccessLog } from './resources/listener/access-log';
export type { Message } from './resources/message';
