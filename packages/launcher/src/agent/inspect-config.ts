import { parseFlags } from '../config/load/flags';
import { loadConfig } from '../config/load-config';
import { ConfigError, problemLine } from '../config/schema/problem';
import { isCloudAddress } from './join';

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
    const { keys, warnings, grpc, grpcTls } = loadConfig({ ...parseFlags([]), paths });
    const joins = { retry_join: keys.retry_join, retry_join_wan: keys.retry_join_wan };
    const problems = Object.entries(joins)
      .filter(([, addresses]) => addresses.some(isCloudAddress))
      .map(([key]) => `${key}: cloud auto-join (provider=...) is not supported`);
    return { problems, warnings, lacksPeeringPort: keys.server && grpc.length > 0 && grpcTls.length === 0 };
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return { problems: error.detail.problems.map(problemLine), warnings: [], lacksPeeringPort: false };
  }
}
