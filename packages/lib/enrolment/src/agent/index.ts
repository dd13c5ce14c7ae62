export type { ReceivedConfig } from './received-config';
export { issuedCertificate } from './issued-certificate';
export { saveClusters, savedClusters } from './cluster-file';
export { receiveConfig } from './auto-config';
