import { clusterTopics } from './cluster';
import { discoveryTopics } from './discovery';
import { networkTopics } from './network';
import { nodeTopics } from './node';
import { operationTopics } from './operation';
import { securityTopics } from './security';
import type { Topic } from './topic';

/** These topics explain every configuration key. Only the manual's generator loads them. */
export const TOPICS: readonly Topic[] = [
  ...nodeTopics,
  ...networkTopics,
  ...clusterTopics,
  ...discoveryTopics,
  ...securityTopics,
  ...operationTopics,
];
