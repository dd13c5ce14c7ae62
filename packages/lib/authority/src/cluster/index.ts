/** The authority of the agents' certificates in a cluster with `cluster_ca`. */
export { signAgent, type AgentNames } from './agent-certificate';
export { readClusterCa, writeClusterCa, writeTrustedCertificates } from './ca-files';
export { newClusterCa, nextVersion, pinOf } from './cluster-ca';
export { FORMER_MAX, replaced, retired, retirementMsOf, rotated } from './rotation';
export { trustedPins } from './trusted-pins';
