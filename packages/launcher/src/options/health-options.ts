import type { AgentConfig } from '@tribune/config';
import type { HealthRunnerOptions } from '@tribune/health-runner';
import { checkNetworksOf } from './check-networks';
import { localNodeOf, type AgentIdentity } from './identity';

const NS_PER_MS = 1e6;

export function healthOptionsOf(config: AgentConfig, identity: AgentIdentity): HealthRunnerOptions {
  const external = config.keys.external_checks;
  return {
    node: localNodeOf(config, identity),
    partition: config.partition,
    // The registrations must outlive a process of their own, also in the temporary folder of a development agent.
    ...(config.isDev && config.pieces.here.length > 1 ? {} : { dataDir: identity.dataPath }),
    services: config.services,
    checks: config.checks,
    enableScriptChecks: config.scriptChecks === 'on',
    enableLocalScriptChecks: config.scriptChecks !== 'off',
    checkUpdateIntervalNs: config.keys.check_update_interval * NS_PER_MS,
    checkOutputMaxSize: config.keys.check_output_max_size,
    discardCheckOutput: config.keys.discard_check_output,
    sidecarPorts: config.sidecarPorts,
    exposePorts: config.exposePorts,
    restartMs: identity.restartMs ?? 0,
    checkNetworks: checkNetworksOf(config),
    ...(config.mode === 'server' && {
      leasedChecks: { isEnabled: config.keys.leased_checks.enabled },
      ...(external.enabled && { externalChecks: { nodeMeta: external.node_meta } }),
    }),
  };
}
