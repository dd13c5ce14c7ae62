import { AGENT_METRICS } from './agent-metrics';
import type { ConsulMetric } from '../series';
import { SERVER_METRICS } from './server-metrics';

/** Every metric of Consul that an agent has, and what measures it. docs/reference/compatibility.md lists the missing ones. */
export const CONSUL_METRICS: readonly ConsulMetric[] = [...SERVER_METRICS, ...AGENT_METRICS];
