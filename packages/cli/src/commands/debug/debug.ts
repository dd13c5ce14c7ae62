import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { addressOf } from '@tribune/http-api/address';
import { formatGoDuration } from '@tribune/http-api';
import { makeFolder } from '@tribune/platform';
import { messageOf } from '@tribune/platform/coded-error';
import { CommandError } from '../../errors/command-error';
import { duration, text, texts, toggle } from '../../flags/flag';
import type { Terminal } from '../../terminal/terminal';
import { command } from '../command';
import { archiveFolder } from './archive';
import { Capture } from './capture';
import { recordFor } from './record';

const SECOND_NS = 1e9;
const DEFAULT_DURATION_NS = 300 * SECOND_NS;
const DEFAULT_INTERVAL_NS = 30 * SECOND_NS;
/** So that the last interval ends within the time. */
const GRACE_NS = 2 * SECOND_NS;
const DURATION_MIN_NS = 10 * SECOND_NS;
const INTERVAL_MIN_NS = 5 * SECOND_NS;

const TARGETS: readonly string[] = ['metrics', 'logs', 'pprof', 'host', 'agent', 'members'];
/** An older name for `members`. */
const CLUSTER = 'cluster';

export const debug = command({
  usage: 'debug [options]',
  about: `  Monitors an agent for the specified period of time, recording information about
  the agent, cluster, and environment to an archive written to the specified
  path.

  To create a debug archive in the current directory for the default duration and
  interval, capturing all information available:

      $ tribune debug

  The command stores captured data at the configured output path through the
  duration, and will archive the data at the same path if interrupted.

      $ tribune debug -interval=20s -duration=1m

  The capture flag can be specified multiple times to limit information retrieved.

      $ tribune debug -capture metrics -capture agent

  Note: the information can be highly sensitive. Tokens and keys are left out, but
  review the archive before you pass it on.`,
  api: 'client',
  flags: {
    archive: toggle(
      'Boolean value for if the files should be archived and compressed. Setting this to false will skip the archive step and leave the directory of information on the current path.',
      true,
    ),
    capture: texts(
      `One or more types of information to capture. This can be used to capture a subset of information, and defaults to capturing everything available. Possible information for capture: ${TARGETS.join(', ')}. This can be repeated multiple times.`,
    ),
    duration: duration('The total time to record information. Defaults to 5m0s.'),
    interval: duration(
      'The interval in which to capture dynamic information such as telemetry, and profiling. Defaults to 30s.',
    ),
    output: text(
      'The path to the compressed archive that will be created with the information after collection. Defaults to consul-debug-TIME in the current directory.',
    ),
  },
  async run({ flags, args, terminal, client }) {
    if (args.length > 0) throw new CommandError('==> debug: Too many arguments provided, expected 0');
    const plan: Plan = {
      durationNs: flags.duration ?? DEFAULT_DURATION_NS,
      intervalNs: flags.interval ?? DEFAULT_INTERVAL_NS,
      output: flags.output || `consul-debug-${localTime(new Date())}`,
      targets: flags.capture.length > 0 ? flags.capture : TARGETS,
    };
    const agent = await prepare(client(), plan, terminal).catch((error: unknown) => {
      throw new CommandError(`==> Capture validation failed: ${messageOf(error)}`);
    });
    const archiveName = flags.archive ? `${plan.output}.tar.gz` : plan.output;
    announce(plan, agent, archiveName, terminal);
    await capture(client(), plan, agent, terminal);
    if (flags.archive)
      await archiveFolder(resolve(plan.output)).catch((error: unknown) => {
        throw new CommandError(`Archive creation failed: ${messageOf(error)}`);
      });
    terminal.print(`    Saved debug archive: ${archiveName}`);
    return 0;
  },
});

interface Plan {
  readonly durationNs: number;
  readonly intervalNs: number;
  /** Folder for the files. */
  readonly output: string;
  readonly targets: readonly string[];
}

/** What the plan comes to with a certain agent. */
interface Prepared {
  readonly version: string;
  readonly targets: readonly string[];
}

async function prepare(client: HttpClient, plan: Plan, terminal: Terminal): Promise<Prepared> {
  checkTimes(plan);
  const { Config, DebugConfig } = await client.ask('GET /v1/agent/self').catch((error: unknown) => {
    throw new Error(`error querying target agent: ${messageOf(error)}. verify connectivity and agent address`);
  });
  if (typeof Config?.Version !== 'string') throw new Error('agent response did not contain version key');
  const { EnableDebug, ACLsEnabled } = DebugConfig ?? {};
  if (typeof EnableDebug !== 'boolean' || typeof ACLsEnabled !== 'boolean')
    throw new Error('agent response did not contain EnableDebug key');
  const canProfile = EnableDebug || ACLsEnabled;
  const targets = plan.targets.filter((one) => one !== 'pprof' || canProfile);
  if (targets.length < plan.targets.length)
    terminal.printError(
      '[WARN] Unable to capture pprof. Set enable_debug to true on target agent to enable profiling.',
    );
  const unknown = targets.find((one) => !TARGETS.includes(one) && one !== CLUSTER);
  if (unknown !== undefined) throw new Error(`target not found: ${unknown}`);
  if (existsSync(plan.output)) throw new Error(`output directory already exists: ${plan.output}`);
  try {
    makeFolder(plan.output);
  } catch (error) {
    throw new Error(`could not create output directory: ${messageOf(error)}`);
  }
  return { version: Config.Version, targets };
}

function checkTimes({ durationNs, intervalNs }: Plan): void {
  if (durationNs < DURATION_MIN_NS) throw new Error('duration must be longer than 10s');
  // Consul names the limit of the duration here, too.
  if (intervalNs < INTERVAL_MIN_NS) throw new Error('interval must be longer than 10s');
  if (durationNs < intervalNs)
    throw new Error(
      `duration (${formatGoDuration(durationNs)}) must be longer than interval (${formatGoDuration(intervalNs)})`,
    );
}

function announce(plan: Plan, { version, targets }: Prepared, archiveName: string, terminal: Terminal): void {
  terminal.print('==> Starting debugger and capturing static information...');
  const row = (name: string, value: string): void => terminal.print(`    ${name.padStart(15)} '${value}'`);
  row('Agent Version:', version);
  row('Interval:', formatGoDuration(plan.intervalNs));
  row('Duration:', formatGoDuration(plan.durationNs));
  row('Output:', archiveName);
  row('Capture:', targets.join(', '));
}

async function capture(client: HttpClient, plan: Plan, agent: Prepared, terminal: Terminal): Promise<void> {
  const into = new Capture(client, plan.output);
  const durationNs = plan.durationNs + GRACE_NS;
  const warn = (what: string) => (error: unknown) => terminal.printError(`${what} failed: ${messageOf(error)}`);
  await captureStatic(into, agent.targets).catch(warn('Static capture'));
  await into.ports().catch(warn('Troubleshoot ports'));
  const recording = { targets: agent.targets, durationMs: durationNs / 1e6, intervalMs: plan.intervalNs / 1e6 };
  await recordFor(into, recording, terminal);
  await into.json('index.json', {
    Version: 1,
    AgentVersion: agent.version,
    Interval: formatGoDuration(plan.intervalNs),
    Duration: formatGoDuration(durationNs),
    Targets: agent.targets,
  });
  await into.raftPeers().catch(warn('Raft list peers capture'));
}

async function captureStatic(into: Capture, targets: readonly string[]): Promise<void> {
  if (targets.includes('host')) await into.answer('host.json', addressOf('GET /v1/agent/host'));
  if (targets.includes('agent')) await into.answer('agent.json', addressOf('GET /v1/agent/self'));
  if (targets.includes('members') || targets.includes(CLUSTER))
    await into.answer('members.json', addressOf('GET /v1/agent/members', { wan: '1' }));
}

/** `2026-12-23T12-30-00+0100`: colons would make tar take the name for that of another machine. */
function localTime(now: Date): string {
  const offset = -now.getTimezoneOffset();
  const local = new Date(now.getTime() + offset * 60_000).toISOString().slice(0, 19).replaceAll(':', '-');
  const two = (number: number): string => String(number).padStart(2, '0');
  const size = Math.abs(offset);
  return `${local}${offset === 0 ? 'Z' : `${offset < 0 ? '-' : '+'}${two(Math.floor(size / 60))}${two(size % 60)}`}`;
}
