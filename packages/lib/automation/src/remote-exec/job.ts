import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Clock } from '@tribune/platform';
import { startChild } from '@tribune/platform/child';
import { shellCommand } from '@tribune/platform/system';
import { JobOutput } from './job-output';

/** What to run: one of a shell command, a program with arguments, and the text of a script. */
export interface JobSpec {
  readonly command: string;
  readonly args: readonly string[];
  readonly script: Buffer;
  /** After so much silence an empty output tells the caller that the job is still running. */
  readonly heartbeatMs: number;
}

/** A caller that asks for less would fill the log with heartbeats. */
const HEARTBEAT_MIN_MS = 100;

export function parseJobSpec(text: string): JobSpec {
  const spec = JSON.parse(text) as Partial<Record<'Command' | 'Args' | 'Script' | 'Wait', unknown>> | null;
  const { Command = '', Args, Script, Wait = 0 } = spec ?? {};
  const args = Args ?? [];
  const script = Script ?? '';
  const isSound =
    typeof Command === 'string' &&
    Array.isArray(args) &&
    args.every((one) => typeof one === 'string') &&
    typeof script === 'string' &&
    typeof Wait === 'number';
  if (!isSound) throw new Error('the job has fields of the wrong type');
  return {
    command: Command,
    args,
    script: Buffer.from(script, 'base64'),
    heartbeatMs: Math.max(HEARTBEAT_MIN_MS, Wait / 1e6),
  };
}

export interface JobRun {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Stores a chunk of the output; numbers start at 0. */
  readonly upload: (number: number, output: Uint8Array) => Promise<void>;
}

/**
 * Runs the job and uploads its output as it comes. Resolves with the exit code, -1 after a signal, and 255 if it cannot be started. Rejects when the output
 * cannot be uploaded: the caller is gone. The process then runs on by itself, as with Consul.
 */
export async function runJob(spec: JobSpec, run: JobRun): Promise<number> {
  if (spec.script.length === 0) return runCommand(spec.command, spec, run);
  const folder = await mkdtemp(join(tmpdir(), 'rexec-'));
  try {
    const file = join(folder, 'script');
    await writeFile(file, spec.script, { mode: 0o750 });
    return await runCommand(file, spec, run);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function runCommand(command: string, { args, heartbeatMs }: JobSpec, run: JobRun): Promise<number> {
  const child = startChild(args.length > 0 ? args : shellCommand(command, process.env['SHELL']));
  const output = new JobOutput([child.output], run.clock);
  try {
    for (let number = 0; ; number++) {
      const chunk = await output.next(heartbeatMs);
      if (chunk === undefined) break;
      await run.upload(number, chunk);
    }
  } finally {
    output.discard();
  }
  const end = await child.ended;
  return end.kind === 'notStarted' ? 255 : (end.code ?? -1);
}
