import type { LoadBalancer } from '@tribune/config-entry';
import type { Message } from '../message';

/** How a cluster chooses an instance. */
export function loadBalancing(balancer: LoadBalancer | null): Message {
  if (!balancer || balancer.Policy === '') return {};
  const { Policy, LeastRequestConfig, RingHashConfig } = balancer;
  return {
    lbPolicy: Policy.toUpperCase(),
    leastRequestLbConfig: LeastRequestConfig ? { choiceCount: LeastRequestConfig.ChoiceCount } : undefined,
    ringHashLbConfig: RingHashConfig
      ? { minimumRingSize: RingHashConfig.MinimumRingSize, maximumRingSize: RingHashConfig.MaximumRingSize }
      : undefined,
  };
}
