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
export { dataplaneService } from './server/dataplane/dataplane-service';
export { loginService } from './server/dataplane/logins';
export { serverDiscovery } from './server/dataplane/server-discovery';
export { meshAuthority } from './server/dataplane/mesh-authority';
export { discoveryService } from './server/discovery-service';
export type { XdsCollaborators, XdsOptions } from './server/proxy-configuration';
export { EnvoyStream, type EnvoyConnection, type EnvoyRequest } from './server/envoy-stream';
export { SigningQueue } from './server/signing-queue';
export { responseBytes } from './server/wire';
export type { StreamClient } from './server/followed-state';
