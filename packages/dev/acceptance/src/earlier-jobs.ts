import { execFile } from 'node:child_process';
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { TRIBUNE, type AgentProcess } from '@tribune/testkit';
import { PREVIOUS } from './previous-release';

const TOKEN = '33333333-3333-4333-8333-333333333333';

/** The jobs that a user has written for the previous release. They run its command line, with a token that may only write keys. */
export class EarlierJobs {
  private folder = 'shop/v0';
  private runs = 0;

  constructor(private readonly agent: AgentProcess) {}

  /** Runs the jobs for the first time, on the previous release. */
  async begin(): Promise<void> {
    const { http } = this.agent;
    await http.put('/v1/acl/policy', { Name: 'keys', Rules: 'key_prefix "" { policy = "write" }' });
    await http.put('/v1/acl/token', { SecretID: TOKEN, Policies: [{ Name: 'keys' }] });
    await http.put('/v1/kv/web/size', '0');
    mkdirSync(this.path(`git/kv/${this.folder}`), { recursive: true });
    writeFileSync(this.path('git/tribune.hcl'), 'name = "shop"');
    await this.replaceFile();
    await this.editExport(PREVIOUS);
  }

  /** Its prune shows that the record is in force. */
  async replaceFile(): Promise<void> {
    rmSync(this.path(`git/kv/${this.key}`), { force: true });
    this.runs++;
    writeFileSync(this.path(`git/kv/${this.key}`), 'blue');
    await this.prune();
  }

  async restoreAllKeys(): Promise<void> {
    for (const program of [TRIBUNE, PREVIOUS]) {
      const backup = await this.run(program, 'kv', 'export');
      writeFileSync(this.path('keys.json'), backup);
      await this.run(program, 'kv', 'delete', '-recurse', '');
      await this.run(program, 'kv', 'import', '@keys.json');
      expect(JSON.parse(await this.run(program, 'kv', 'export'))).toEqual(JSON.parse(backup));
      await this.replaceFile();
    }
  }

  /** Renames a folder, repeats an export and apply, and brings a deleted key back from an export. */
  async runPipelines(): Promise<void> {
    const renamed = `shop/v${this.runs}`;
    renameSync(this.path(`git/kv/${this.folder}`), this.path(`git/kv/${renamed}`));
    this.folder = renamed;
    await this.prune();
    for (const program of [TRIBUNE, PREVIOUS]) await this.editExport(program);
    await this.export(PREVIOUS, 'backup', 'shop/');
    await this.run(PREVIOUS, 'kv', 'delete', this.key);
    await this.run(PREVIOUS, 'apply', 'backup');
    expect(await this.valueOf(this.key)).toBe('blue');
    await this.run(PREVIOUS, 'kv', 'delete', 'tribune/apply/backup');
  }

  private get key(): string {
    return `${this.folder}/color-${this.runs}`;
  }

  private async prune(): Promise<void> {
    await this.run(PREVIOUS, 'apply', '-prune', 'git');
    expect(await this.agent.http.json('/v1/kv/shop/?keys')).toEqual([this.key]);
  }

  private async editExport(program: string): Promise<void> {
    const size = String(Number(await this.valueOf('web/size')) + 1);
    await this.export(program, 'copy', 'web/');
    writeFileSync(this.path('copy/kv/web/size'), size);
    await this.run(program, 'apply', 'copy');
    expect(await this.valueOf('web/size')).toBe(size);
  }

  private async export(program: string, name: string, prefix: string): Promise<void> {
    rmSync(this.path(name), { recursive: true, force: true });
    await this.run(program, 'export', '-only=kv', `-prefix=${prefix}`, name);
  }

  private async valueOf(key: string): Promise<string> {
    return (await this.agent.http.read(`/v1/kv/${key}?raw`)).text;
  }

  private path(name: string): string {
    return join(this.agent.folder, name);
  }

  private async run(program: string, ...words: readonly string[]): Promise<string> {
    const { folder: cwd, ports } = this.agent;
    const env = { CONSUL_HTTP_ADDR: `127.0.0.1:${ports.http}`, CONSUL_HTTP_TOKEN: TOKEN };
    return (await promisify(execFile)(process.execPath, [program, ...words], { cwd, env })).stdout;
  }
}
