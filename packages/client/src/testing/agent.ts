import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from './free-ports';

export interface AgentOptions {
  /** The program. Default: `TRIBUNE_BINARY`, the installed npm package `tribune`, or `tribune` in the `PATH`. `consul` works, too. */
  readonly binary?: string;
  /** As in a configuration file. */
  readonly configuration?: Readonly<Record<string, unknown>>;
}

export interface TestAgent {
  /** Of its HTTP API. */
  readonly address: string;
  /** For `connectGrpc`. */
  readonly grpcAddress: string;
  stop(): Promise<void>;
}

const START_MS_MAX = 30_000;
const POLL_MS = 10;
const OUTPUT_MAX = 4_000;
const ATTEMPTS_MAX = 3;

/** Starts an agent with a cluster of its own, which is kept in memory. It ends with this process at the latest. */
export async function startTribune(options: AgentOptions = {}): Promise<TestAgent> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await startOnFreePorts(options);
    } catch (error) {
      // Another process can take a port before the agent opens it.
      if (attempt === ATTEMPTS_MAX || !String(error).includes('address already in use')) throw error;
    }
  }
}

async function startOnFreePorts({ binary = installed(), configuration }: AgentOptions): Promise<TestAgent> {
  const [http, grpc, server, serf_lan] = await freePorts(4);
  const ports = { http, grpc, server, serf_lan, serf_wan: -1, dns: -1, grpc_tls: -1 };
  const settings = JSON.stringify({
    log_level: 'warn',
    ...configuration,
    ports: { ...ports, ...Object(configuration?.ports) },
  });
  const child = spawn(binary, ['agent', '-dev', `-hcl=${settings}`], { stdio: ['ignore', 'pipe', 'pipe'] });
  const kill = (): boolean => child.kill('SIGKILL');
  process.once('exit', kill);
  const stop = async (): Promise<void> => {
    process.off('exit', kill);
    if (kill()) await once(child, 'exit');
  };
  const address = `http://127.0.0.1:${http}`;
  await untilReady(address, child).catch(async (error: unknown) => {
    await stop();
    throw error;
  });
  return { address, grpcAddress: `127.0.0.1:${grpc}`, stop };
}

function installed(): string {
  if (process.env.TRIBUNE_BINARY) return process.env.TRIBUNE_BINARY;
  try {
    return createRequire(join(process.cwd(), 'package.json')).resolve('tribune/start.js');
  } catch {
    return 'tribune';
  }
}

/** Resolves when the agent is in its own catalog, which sessions need. */
async function untilReady(address: string, child: ChildProcess): Promise<void> {
  let output = '';
  let isRunning = true;
  for (const stream of [child.stdout!, child.stderr!])
    stream.on('data', (data: Buffer) => (output = `${output}${data.toString()}`.slice(-OUTPUT_MAX)));
  child
    .once('close', () => (isRunning = false))
    .once('error', (error) => ((isRunning = false), (output = error.message)));
  for (const endMs = performance.now() + START_MS_MAX; isRunning && performance.now() < endMs; await sleep(POLL_MS)) {
    // The index tells it also to those who may not read the nodes.
    const answer = await fetch(`${address}/v1/catalog/nodes`).catch(() => undefined);
    if (answer?.ok && Number(answer.headers.get('x-consul-index')) > 1) return;
  }
  throw new Error(`${child.spawnfile} did not start\n${output}`);
}
