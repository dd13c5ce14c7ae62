/** The cluster's CA, for the commands that prepare a data directory. */
export {
  newClusterCa,
  pinOf,
  readClusterCa,
  writeClusterCa,
  writeTrustedCertificates,
} from '@tribune/authority/cluster';
