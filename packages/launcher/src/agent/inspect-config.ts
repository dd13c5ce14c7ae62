import { ConfigError, discoveryFindings, loadConfig, parseFlags, problemLine, type AgentConfig } from '@tribune/config';
import { rightsOf } from '../host/user-rights';
import { changedDefaults, changedMeshFamily } from './changes-from-consul';
import { fileFindings, restrictedScripts } from './packaged-service';

/** What `tribune migrate check` needs to know about the configuration of one agent. */
export interface ConfigInspection {
  /** With any of these, the agent would not start or would not join. */
  readonly problems: readonly string[];
  readonly warnings: readonly string[];
  /** A server with this configuration serves gRPC only without TLS, whereas Consul also opens port 8503. */
  readonly lacksPeeringPort: boolean;
  /** It is missing if the configuration is invalid. */
  readonly agent?: Pick<AgentConfig, 'certificateAuthority'> & {
    readonly isServer: boolean;
    readonly isSecondary: boolean;
    readonly usesStreaming: boolean;
  };
}

/** `user` is the one that will run the agent. */
export function inspectConfig(paths: readonly string[], user = 'tribune'): ConfigInspection {
  try {
    const flags = { ...parseFlags([]), paths };
    const config = loadConfig(flags);
    const { keys, grpc, grpcTls } = config;
    const files = fileFindings(config, user, rightsOf(user));
    const warnings = [
      ...config.warnings,
      ...changedDefaults(flags, config),
      ...changedMeshFamily(config),
      ...files.warnings,
      ...restrictedScripts(config),
    ];
    const problems = discoveryFindings(config).flatMap(({ key, message, isProblem }) =>
      isProblem ? [`${key}: ${message}`] : [],
    );
    problems.push(...files.problems);
    const isSecondary = config.primaryDatacenter !== config.datacenter;
    const agent = {
      certificateAuthority: config.certificateAuthority,
      isServer: keys.server,
      isSecondary,
      usesStreaming: keys.use_streaming_backend,
    };
    return { problems, warnings, agent, lacksPeeringPort: keys.server && grpc.length > 0 && grpcTls.length === 0 };
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return { problems: error.detail.problems.map(problemLine), warnings: [], lacksPeeringPort: false };
  }
}
