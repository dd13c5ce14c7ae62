/**
 * Requests to the services of cloud providers.
 * @packageDocumentation
 */
export { askMetadata, type MetadataRequest } from './metadata';
export { askRemote, jsonOf, textOf, type Environment, type RemoteRequest } from './request';
export { withRetries } from './retries';
export { TemporarySecrets, type Temporary } from './temporary-secrets';
export { elementsIn, textsIn, xmlOf, type Xml } from './xml';
