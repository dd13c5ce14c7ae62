/** wrk and dnsperf against an agent. */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { AgentUnderTest } from './agent';

export interface Load {
  /** Answered requests. */
  readonly count: number;
  readonly rate: number;
}

const run = promisify(execFile);
const UNIT_MS: Readonly<Record<string, number>> = { us: 1e-3, ms: 1, s: 1e3 };

/** Each connection writes 5,000 keys of its own in turn. */
const PUT_SCRIPT = `local i = 0
local id = tostring({}):sub(8)
local body = string.rep("x", 128)
function request()
  i = i + 1
  return wrk.format("PUT", "/v1/kv/b/" .. id .. "-" .. (i % 5000), nil, body)
end`;

export class LoadTools {
  /** @param folder for their input files */
  constructor(
    private readonly seconds: number,
    private readonly folder: string,
  ) {}

  async get(
    agent: AgentUnderTest,
    path: string,
    clients: number,
    ...more: string[]
  ): Promise<Load & { p99Ms: number }> {
    const options = ['-t1', `-c${clients}`, `-d${this.seconds}s`, '--latency', ...more, agent.url + path];
    const { stdout } = await run('wrk', options);
    const errors = /Non-2xx or 3xx responses: (\d+)/.exec(stdout);
    if (errors) throw new Error(`${agent.name} ${path}: ${errors[1]} failed requests`);
    const [, value = '', unit = ''] = /99%\s+([\d.]+)(us|ms|s)/.exec(stdout)!;
    return {
      count: numberIn(stdout, /(\d+) requests in/),
      rate: numberIn(stdout, /Requests\/sec:\s+([\d.]+)/),
      p99Ms: Number(value) * UNIT_MS[unit]!,
    };
  }

  put(agent: AgentUnderTest, clients: number): Promise<Load & { p99Ms: number }> {
    return this.get(agent, '/', clients, '-s', this.file('put.lua', PUT_SCRIPT));
  }

  async dns(agent: AgentUnderTest, question: string): Promise<Load> {
    const server = ['-s', '127.0.0.1', '-p', String(agent.dnsPort)];
    const load = ['-d', this.file('questions', `${question}\n`), '-l', String(this.seconds), '-c', '16', '-T1'];
    const { stdout } = await run('dnsperf', [...server, ...load]);
    const codes = /Response codes:\s+(.*)/.exec(stdout)?.[1] ?? '';
    if (!/^NOERROR \d+ \(100/.test(codes)) throw new Error(`${agent.name} ${question}: ${codes}`);
    return {
      count: numberIn(stdout, /Queries completed:\s+(\d+)/),
      rate: numberIn(stdout, /Queries per second:\s+([\d.]+)/),
    };
  }

  private file(name: string, content: string): string {
    const path = join(this.folder, name);
    writeFileSync(path, content);
    return path;
  }
}

const numberIn = (output: string, pattern: RegExp): number => Number(pattern.exec(output)![1]);
