/**
 * Requests to Amazon's services, and to others that speak their protocols.
 * @packageDocumentation
 */
export { iamEndpoint, isAwsHost, preferredEndpoint, regionalEndpoint } from './partitions';
export { configuredRegion, endpointFrom, environmentOf, findCredentials, type AwsSettings } from './credentials';
export { machineRegion } from './machine';
export { askAws } from './request';
export type { AwsRole } from './providers';
export { askSigned, FORM, type AwsCall } from './signed-request';
export {
  EMPTY_HASH,
  encodedQuery,
  encodedText,
  hashOf,
  signedHeaders,
  type AwsCredentials,
  type SignatureScope,
  type UnsignedRequest,
} from './signature';
