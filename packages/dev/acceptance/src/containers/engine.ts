import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { ROOT } from '@tribune/testkit';

/** `docker` or `podman`; `npm run test:containers` sets it. */
export const ENGINE = process.env.TRIBUNE_ENGINE ?? 'docker';
export const IMAGES = ['agent', 'raft-core', 'gossip', 'catalog-api', 'dns-gateway', 'health-runner'] as const;
const OUTPUT_BYTES_MAX = 64 << 20;

/** Runs a command of the container engine and returns what it prints. Rejects with its error output. */
export async function engine(...args: readonly string[]): Promise<string> {
  return (await outputs(args)).output.trimEnd();
}

/** Builds an image from a Dockerfile of the project. `options` are those of `docker build`. */
export async function build(file: string, tag: string, ...options: readonly string[]): Promise<void> {
  await engine('build', '--quiet', '--file', join(ROOT, file), '--tag', tag, ...options, ROOT);
}

/** What a container has printed to standard output, then to standard error. */
export async function logsOf(container: string): Promise<string> {
  const { output, errors } = await outputs(['logs', container]);
  return output + errors;
}

function outputs(args: readonly string[]): Promise<{ readonly output: string; readonly errors: string }> {
  return new Promise((resolve, reject) => {
    execFile(ENGINE, args, { maxBuffer: OUTPUT_BYTES_MAX }, (error, output, errors) => {
      if (error) reject(new Error(`${ENGINE} ${args.join(' ')}: ${errors.trim() || error.message}`));
      else resolve({ output, errors });
    });
  });
}
