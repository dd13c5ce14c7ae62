/**
 * Requests to Amazon's services, and to others that speak their protocols.
 * @packageDocumentation
 */
export { iamEndpoint, isAwsHost, regionalEndpoint } from './partitions';
export { endpointFrom, environmentOf, findCredentials, type AwsRole, type AwsSettings } from './credentials';
export { withRetries } from './retries';
export { decodedXml } from './xml-text';
export { askAws, elementIn, textOf, type AwsRequest } from './request';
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
