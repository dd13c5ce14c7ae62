import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Child, eventually, type AgentProcess } from '@tribune/testkit';
import type { Clusters } from './clusters';
import { configurationIn, differences, type Configuration } from './config-dump';

export interface EnvoyOptions {
  readonly binary: string;
  readonly id: string;
  readonly agent: AgentProcess;
  readonly token: string;
  readonly adminPort: number;
}

/** With the short drain time, a needless change of a listener closes its connections while the test still looks. */
const FLAGS = ['--concurrency', '1', '--disable-hot-restart', '--drain-time-s', '1', '--log-level', 'warning'];

/** One Envoy, which can be restarted. */
export class EnvoyProcess {
  private child: Child | undefined;
  private logRead = 0;
  private readonly path: string;

  constructor(
    readonly name: string,
    readonly options: EnvoyOptions,
    private readonly clusters: Clusters,
  ) {
    this.path = join(clusters.directory, `envoy-${name}`);
  }

  async restart(keepsBootstrap = false): Promise<void> {
    const { name, path, options } = this;
    if (!keepsBootstrap) writeFileSync(`${path}.json`, await this.bootstrap());
    await this.stop();
    const launch = { executable: options.binary, logFile: `${path}.log` };
    this.child = new Child(name, ['-c', `${path}.json`, ...FLAGS], {}, [], launch);
    await eventually(`the admin port of ${name}`, () => this.admin('/ready'), { pauseMs: 250 });
  }

  async stop(): Promise<void> {
    await this.child?.stop('SIGKILL');
  }

  async admin(path: string): Promise<string> {
    return (await fetch(`http://127.0.0.1:${this.options.adminPort}${path}`)).text();
  }

  /** Returns the sum of the statistics whose names match. */
  async count(pattern: string): Promise<number> {
    const lines = await this.admin(`/stats?filter=${encodeURIComponent(pattern)}`);
    return [...lines.matchAll(/: (\d+)$/gm)].reduce((sum, [, value]) => sum + Number(value), 0);
  }

  async configuration(): Promise<Configuration> {
    return configurationIn(await this.admin('/config_dump?include_eds'));
  }

  /** Waits until Envoy is connected, and its configuration has stopped changing. */
  settled(): Promise<Configuration> {
    let last: Configuration | undefined;
    const probe = async (): Promise<Configuration | undefined> => {
      const before = last;
      const isIdle = (await this.count('connected_state')) === 1 && (await this.count('warming_clusters')) === 0;
      last = isIdle ? await this.configuration() : undefined;
      return before && last && differences(before, last).length === 0 ? last : undefined;
    };
    return eventually(`${this.name} settles`, probe, { pauseMs: 2_000, timeoutMs: 90_000 });
  }

  /** Returns the messages about rejections and fetch timeouts since the last call. */
  complaints(): readonly string[] {
    const log = readFileSync(`${this.path}.log`, 'utf8');
    const messages = log.slice(this.logRead).split(/^(?=\[\d{4}-)/m);
    this.logRead = log.length;
    return messages.filter((message) => /gRPC config.*( rejected|fetch timed out)/.test(message));
  }

  private async bootstrap(): Promise<string> {
    const { id, agent, token, adminPort } = this.options;
    const [executable, ...words] = this.clusters.program;
    const flags = [
      `-proxy-id=${id}`,
      `-token=${token}`,
      `-http-addr=127.0.0.1:${agent.ports.http}`,
      `-grpc-addr=127.0.0.1:${agent.ports.grpc}`,
      `-admin-bind=127.0.0.1:${adminPort}`,
    ];
    const { stdout } = await promisify(execFile)(executable!, [...words, 'connect', 'envoy', '-bootstrap', ...flags]);
    // The rules for the tags of statistics take most of the CPU time of a start.
    return JSON.stringify({ ...(JSON.parse(stdout) as object), stats_config: { use_all_default_tags: false } });
  }
}
