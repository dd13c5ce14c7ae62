import { PassThrough } from 'node:stream';
import { loadConfig, parseFlags, type AgentConfig } from '@tribune/config';
import { createLogger, Metrics, systemClock, systemRandom } from '@tribune/platform';
import { TestAgent } from '@tribune/testkit';
import { Agent } from '../agent/agent';
import { composeAgent } from '../agent/compose-agent';
import { openDataFolder } from '../host/data-folder';

/** The configuration with ports of the system's choice, except for an HTTP or gRPC port that was given. A wildcard `client_addr` counts for all. */
function withAnyPorts(config: AgentConfig): AgentConfig {
  const any = { host: config.clientHosts[0] === '0.0.0.0' ? '0.0.0.0' : '127.0.0.1', port: 0 };
  const isDefault = config.http.some((address) => 'port' in address && address.port === 8500);
  return {
    ...config,
    ...(isDefault && { http: [any] }),
    ...(config.grpc.every((address) => 'port' in address && address.port === 8502) && { grpc: [any] }),
    ...{ dns: [any], serfLan: any, serverRpc: any },
  };
}

/** An agent that is composed in this process, so that a test can reach its parts. It listens on ports of the system's choice. */
export class ComposedAgent extends TestAgent {
  readonly fatal: Error[] = [];
  hasLeft = false;
  readonly agent: Agent;
  private readonly data;

  constructor(hcl: string, ...flags: string[]) {
    super('ports { serf_wan = -1 }');
    const argv = parseFlags([...flags, this.configFlag]);
    this.configure(hcl);
    const config = withAnyPorts(loadConfig(argv));
    this.data = openDataFolder(config, systemRandom);
    const logger = createLogger({ level: config.log.level, format: 'text', destination: new PassThrough().resume() });
    this.agent = new Agent(
      config,
      { nodeId: this.data.nodeId, dataPath: this.data.path },
      { clock: systemClock, random: systemRandom, logger, metrics: new Metrics() },
      {
        readConfig: () => withAnyPorts(loadConfig(argv)),
        onJoined: () => undefined,
        onFatal: (error) => this.fatal.push(error),
        onLeft: () => (this.hasLeft = true),
      },
      composeAgent,
    );
  }

  get address(): string {
    return `127.0.0.1:${this.agent.listening().http}`;
  }

  get dataPath(): string {
    return this.data.path;
  }

  protected async end(): Promise<void> {
    await this.agent.stop();
    this.data.release();
  }
}
