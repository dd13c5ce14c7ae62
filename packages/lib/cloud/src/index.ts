export { azureContainer, type AzureContainerSettings } from './buckets/azure-container';
export type { Bucket } from './buckets/bucket';
export { googleBucket } from './buckets/google-bucket';
export { discover, inspectQuery } from './discovery/discover';
export { withoutSecrets } from './discovery/secrets';
