import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { loadConfig, parseFlags, type AgentConfig } from '@tribune/config';
import { createLogger, Metrics, systemClock, systemRandom } from '@tribune/platform';
import { eventually } from '@tribune/testkit';
import { Agent } from '../agent/agent';
import { composeAgent } from '../agent/compose-agent';
import { openDataFolder } from '../host/data-folder';

const PORTS = 'ports { serf_wan = -1 }\n';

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

/** An agent in this process, on ports of the system's choice, from a configuration file that a test can change. */
export class TestAgent {
  readonly folder = mkdtempSync(join(tmpdir(), 'agent-'));
  readonly fatal: Error[] = [];
  hasLeft = false;
  readonly agent: Agent;
  private readonly data;

  constructor(hcl: string, ...flags: string[]) {
    const argv = parseFlags([...flags, `-config-file=${join(this.folder, 'agent.hcl')}`]);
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

  configure(hcl: string): void {
    writeFileSync(join(this.folder, 'agent.hcl'), PORTS + hcl);
  }

  async get<T>(path: string): Promise<T> {
    const response = await fetch(`http://127.0.0.1:${this.agent.listening().http}${path}`);
    return (response.headers.get('content-type')?.includes('json') ? response.json() : response.text()) as Promise<T>;
  }

  async put(path: string, body = ''): Promise<string> {
    const response = await fetch(`http://127.0.0.1:${this.agent.listening().http}${path}`, { method: 'PUT', body });
    return response.text();
  }

  /** Resolves when the leader has added the node and the agent has completed it. Until then the catalog changes by itself. */
  async whenRegistered(node: string, token = ''): Promise<void> {
    const read = async (path: string) => JSON.stringify(await this.get(`${path}/${node}?token=${token}`));
    await eventually(`${node} is alive`, async () => (await read('/v1/health/node')).includes('serfHealth'));
    await eventually(`${node} is complete`, async () =>
      (await read('/v1/catalog/node')).includes('consul-network-segment'),
    );
  }

  get dataPath(): string {
    return this.data.path;
  }

  async stop(): Promise<void> {
    await this.agent.stop();
    this.data.release();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
