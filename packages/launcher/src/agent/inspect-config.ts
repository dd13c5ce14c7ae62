import { ConfigError, discoveryFindings, loadConfig, parseFlags, problemLine } from '@tribune/config';

/** What `tribune migrate check` needs to know about the configuration of one agent. */
export interface ConfigInspection {
  /** With any of these, the agent would not start or would not join. */
  readonly problems: readonly string[];
  readonly warnings: readonly string[];
  /** A server with this configuration serves gRPC only without TLS, whereas Consul also opens port 8503. */
  readonly lacksPeeringPort: boolean;
}

export function inspectConfig(paths: readonly string[]): ConfigInspection {
  try {
    const config = loadConfig({ ...parseFlags([]), paths });
    const { keys, warnings, grpc, grpcTls } = config;
    const problems = discoveryFindings(config).flatMap(({ key, message, isProblem }) =>
      isProblem ? [`${key}: ${message}`] : [],
    );
    return { problems, warnings, lacksPeeringPort: keys.server && grpc.length > 0 && grpcTls.length === 0 };
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return { problems: error.detail.problems.map(problemLine), warnings: [], lacksPeeringPort: false };
  }
}
