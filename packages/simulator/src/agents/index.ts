export { withCluster, type Cluster, type ClusterOptions } from './cluster';
export { DATA_DIR, NAMESPACE, TOKENS } from './settings';
export { simulateAgents, type AgentsResult, type AgentsRun } from './simulate-agents';
export { simulateDiscovery } from './discovery/simulate-discovery';
export { runDrill } from './drills';
export { resourcesOf } from './exercise';
export { withFormerFault } from './former-faults';
export { foundOtherCluster, untilApart } from './two-clusters';
export { GATEWAY_TOKEN, PIECES_TOKEN } from './divided-agent';
