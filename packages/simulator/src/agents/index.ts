export { withCluster, type Cluster, type ClusterOptions } from './cluster';
export { NAMESPACE, TOKENS } from './settings';
export { simulateAgents, type AgentsResult, type AgentsRun } from './simulate-agents';
