import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../eventually';

/**
 * An agent in this process, with a directory and a configuration file that a test can change. The packages that run agents
 * depend on this one, so a subclass there starts and ends it.
 */
export abstract class TestAgent {
  readonly folder = mkdtempSync(join(tmpdir(), 'agent-'));
  protected readonly configFlag = `-config-file=${this.path('agent.hcl')}`;

  constructor(
    /** Every configuration begins with this text. */
    private readonly fixedHcl: string,
    /** All requests carry this token, unless it is empty. */
    protected readonly token = '',
  ) {}

  /** The host and port of its HTTP API. */
  abstract get address(): string;

  protected abstract end(): Promise<void>;

  configure(hcl: string): void {
    writeFileSync(this.path('agent.hcl'), `${this.fixedHcl}\n${hcl}`);
  }

  /** Returns the path of a file in its directory. */
  path(name: string): string {
    return join(this.folder, name);
  }

  async get(path: string): Promise<string> {
    return (await this.send('GET', path)).text();
  }

  /** Returns the parsed response if it is JSON, and otherwise its text. */
  async read<T>(path: string): Promise<T> {
    const response = await this.send('GET', path);
    return (response.headers.get('content-type')?.includes('json') ? response.json() : response.text()) as Promise<T>;
  }

  async put(path: string, body = ''): Promise<string> {
    return (await this.send('PUT', path, body)).text();
  }

  /** Resolves when the leader has added the node. */
  async whenAlive(node: string, token = this.token): Promise<void> {
    const path = `/v1/health/node/${node}`;
    await eventually(`${node} is alive`, () => this.mentions(path, 'serfHealth', token));
  }

  /** Resolves when the agent has also completed its node. Until then the catalog changes by itself. */
  async whenRegistered(node: string, token = this.token): Promise<void> {
    await this.whenAlive(node, token);
    const path = `/v1/catalog/node/${node}`;
    await eventually(`${node} is complete`, () => this.mentions(path, 'consul-network-segment', token));
  }

  async stop(): Promise<void> {
    await this.end();
    rmSync(this.folder, { recursive: true, force: true });
  }

  private async mentions(path: string, text: string, token: string): Promise<boolean> {
    return (await (await this.send('GET', path, undefined, token)).text()).includes(text);
  }

  private send(method: string, path: string, body?: string, token = this.token): Promise<Response> {
    const headers = token === '' ? undefined : { 'X-Consul-Token': token };
    return fetch(`http://${this.address}${path}`, { method, body, headers });
  }
}
