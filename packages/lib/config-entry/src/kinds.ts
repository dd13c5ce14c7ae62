import type { Entry, Kind } from './kind';
import { apiGateway } from './kinds/api-gateway';
import { boundApiGateway } from './kinds/bound-api-gateway';
import { controlPlaneRequestLimit } from './kinds/control-plane-request-limit';
import { exportedServices } from './kinds/exported-services';
import { fileSystemCertificate } from './kinds/file-system-certificate';
import { httpRoute } from './kinds/http-route';
import { ingressGateway } from './kinds/ingress-gateway';
import { inlineCertificate } from './kinds/inline-certificate';
import { jwtProvider } from './kinds/jwt-provider';
import { keyRules } from './kinds/key-rules';
import { mesh } from './kinds/mesh';
import { proxyDefaults } from './kinds/proxy-defaults';
import { rateLimit } from './kinds/rate-limit';
import { samenessGroup } from './kinds/sameness-group';
import { serviceDefaults } from './kinds/service-defaults';
import { serviceIntentions } from './kinds/service-intentions';
import { serviceResolver } from './kinds/service-resolver';
import { serviceRouter } from './kinds/service-router';
import { serviceSplitter } from './kinds/service-splitter';
import { tcpRoute } from './kinds/tcp-route';
import { terminatingGateway } from './kinds/terminating-gateway';

/** All kinds of Consul, and `key-rules`. */
const KINDS: readonly Kind[] = [
  serviceDefaults,
  proxyDefaults,
  serviceRouter,
  serviceSplitter,
  serviceResolver,
  ingressGateway,
  terminatingGateway,
  serviceIntentions,
  mesh,
  exportedServices,
  samenessGroup,
  apiGateway,
  boundApiGateway,
  httpRoute,
  tcpRoute,
  fileSystemCertificate,
  inlineCertificate,
  rateLimit,
  controlPlaneRequestLimit,
  jwtProvider,
  keyRules,
];

const byName: ReadonlyMap<string, Kind> = new Map(KINDS.map((kind) => [kind.kind, kind]));

export const kindNamed = (name: string): Kind | undefined => byName.get(name);
export const KIND_NAMES: readonly string[] = [...byName.keys()];

/** The services that an entry refers to, in the order of their names. */
export const relatedServices = (entry: Entry): readonly string[] =>
  [...new Set(kindNamed(entry.Kind)?.relatedServices?.(entry) ?? [])].sort();
