/**
 * What a client agent needs to keep the configuration of its proxies, without the code that computes it.
 * @packageDocumentation
 */
export { DeltaStream } from '../delta/delta-stream';
export type { DeltaRequest, DeltaResponse, ResourceSet } from '../delta/messages';
export {
  nodeNameOf,
  requestFromWire,
  responseBytes,
  responseFromWire,
  tenantInNode,
  withOutdated,
} from '../server/wire';
export { AppliedResources, resourcesIn } from './applied-resources';
