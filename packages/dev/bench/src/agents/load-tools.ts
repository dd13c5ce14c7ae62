/** wrk and dnsperf against an agent. */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { AgentUnderTest } from './agent';
import { type HttpLoad, type Load, readDnsperf, readWrk } from './load-reports';

export type { Load };

export interface HttpRequests {
  readonly clients: number;
  readonly path?: string;
  /** This Lua script makes the requests, in place of `path`. */
  readonly script?: string;
}

export interface DnsQueries {
  /** Each has a name and a type. They are sent in turn. */
  readonly questions: readonly string[];
  readonly outstanding: number;
  readonly expectedCode: 'NOERROR' | 'NXDOMAIN';
}

const run = promisify(execFile);
/** A flood can make dnsperf print a line for each of very many lost queries. */
const OUTPUT = { maxBuffer: 64 * 2 ** 20 };

/** The connections write 5,000 keys in turn. */
export const PUT_SCRIPT = `local i = 0
local id = tostring({}):sub(8)
local body = string.rep("x", 128)
function request()
  i = i + 1
  return wrk.format("PUT", "/v1/kv/b/" .. id .. "-" .. (i % 5000), nil, body)
end`;

/** `get`, `put` and `dns` throw if a request fails. `request` and `query` leave the failures to their caller. */
export class LoadTools {
  /**
   * @param folder for their input files
   * @param token for HTTP requests
   */
  constructor(
    readonly seconds: number,
    private readonly folder: string,
    private readonly token?: string,
  ) {}

  async get(agent: AgentUnderTest, path: string, clients: number): Promise<HttpLoad> {
    return flawless(`${agent.name} ${path}`, await this.request(agent, { path, clients }));
  }

  async put(agent: AgentUnderTest, clients: number): Promise<HttpLoad> {
    return flawless(`${agent.name} writes`, await this.request(agent, { script: PUT_SCRIPT, clients }));
  }

  async dns(agent: AgentUnderTest, question: string): Promise<Load> {
    const queries: DnsQueries = { questions: [question], outstanding: 100, expectedCode: 'NOERROR' };
    return flawless(`${agent.name} ${question}`, await this.query(agent, queries));
  }

  async request(agent: AgentUnderTest, { clients, path = '/', script }: HttpRequests): Promise<HttpLoad> {
    // A response that takes longer than the timeout would be missing from the latencies.
    const options = ['-t1', `-c${clients}`, `-d${this.seconds}s`, `--timeout=${this.seconds + 1}s`, '--latency'];
    if (this.token) options.push('-H', `X-Consul-Token: ${this.token}`);
    if (script) options.push('-s', this.file('requests.lua', script));
    return readWrk((await run('wrk', [...options, agent.url + path], OUTPUT)).stdout);
  }

  async query(agent: AgentUnderTest, { questions, outstanding, expectedCode }: DnsQueries): Promise<Load> {
    const server = ['-s', '127.0.0.1', '-p', String(agent.dnsPort)];
    const input = ['-d', this.file('questions', `${questions.join('\n')}\n`)];
    const load = ['-l', String(this.seconds), '-q', String(outstanding), '-c', '16', '-T1'];
    const { stdout } = await run('dnsperf', [...server, ...input, ...load], OUTPUT);
    return readDnsperf(stdout, expectedCode, this.seconds);
  }

  private file(name: string, content: string): string {
    const path = join(this.folder, name);
    writeFileSync(path, content);
    return path;
  }
}

function flawless<T extends Load>(name: string, load: T): T {
  if (load.failed > 0) throw new Error(`${name}: ${load.failed} failed requests`);
  return load;
}
