import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AgentProcess, freePorts, TRIBUNE } from '@tribune/testkit';

export interface Ended {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** A directory and free ports in the place of a machine on which `tribune cluster init` or `join` runs. */
export class InvitedMachine {
  readonly configDir: string;

  private constructor(
    readonly agent: AgentProcess,
    readonly httpsPort: number,
  ) {
    this.configDir = join(agent.folder, 'config');
  }

  static async create(name: string, role: 'server' | 'client', settings: object = {}): Promise<InvitedMachine> {
    const [https, grpcTls] = await freePorts(2);
    const machine = new InvitedMachine(await AgentProcess.create(name, {}), https!);
    const { server, ...ports } = machine.agent.ports;
    // A client agent is told the servers' port.
    const own = { ...ports, https, ...(role === 'server' && { server, grpc_tls: grpcTls }) };
    mkdirSync(machine.configDir);
    const local = { ports: own, addresses: { https: '127.0.0.1' }, retry_interval: '1s', ...settings };
    writeFileSync(join(machine.configDir, 'local.json'), JSON.stringify(local));
    return machine;
  }

  /** Runs `tribune cluster init` or `join`. */
  cluster(verb: 'init' | 'join', input = '', ...flags: readonly string[]): Ended {
    const { name, dataFolder } = this.agent;
    const place = [`-config-dir=${this.configDir}`, `-data-dir=${dataFolder}`, `-node=${name}`, '-bind=127.0.0.1'];
    return this.tribune(['cluster', verb, ...place, ...flags], '', input);
  }

  tribune(args: readonly string[], token = '', input = ''): Ended {
    const { folder, ports } = this.agent;
    const env = { ...process.env, CONSUL_HTTP_ADDR: `127.0.0.1:${ports.http}`, CONSUL_HTTP_TOKEN: token };
    return spawnSync(process.execPath, [TRIBUNE, ...args], { cwd: folder, env, input, encoding: 'utf8' });
  }

  start(): AgentProcess {
    return this.agent.start(`-config-dir=${this.configDir}`);
  }

  read(path: string): string {
    return readFileSync(join(this.agent.folder, path), 'utf8');
  }
}

export const invitationsIn = (output: string): readonly string[] => output.match(/^tribune1_\S+$/gm) ?? [];
