/** The authority of the agents' certificates in a cluster with `cluster_ca`. */
export { readClusterCa, writeClusterCa, writeTrustedCertificates } from './ca-files';
export { newClusterCa, pinOf } from './cluster-ca';
