/** The cluster's CA, for the commands that join a cluster and prepare a data directory. */
export {
  newClusterCa,
  pinOf,
  readClusterCa,
  writeClusterCa,
  writeTrustedCertificates,
} from '@tribune/authority/cluster';
export { askToJoin, type Applicant, type JoinAnswer } from './enrolment/ask-to-join';
