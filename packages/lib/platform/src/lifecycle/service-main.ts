import { CodedError, messageOf } from '../errors/coded-error';
import { fileErrorText } from '../errors/file-error';
import { restartWithinMemoryLimit } from '../memory/memory-limit';
import { endProcess, outliveReaders } from './process';

/** Calls `stop` once, at the first SIGTERM or SIGINT. The process ends when it is done. */
export type OnShutdown = (stop: () => Promise<void>) => void;

/**
 * The `main` function of a service that runs as a separate process. If it cannot start, all problems
 * are printed to standard error and the exit code is 1.
 */
export function runService(start: (onShutdown: OnShutdown) => Promise<void>): void {
  restartWithinMemoryLimit();
  outliveReaders();
  start(onShutdown).catch((error: unknown) => {
    process.stderr.write(`${errorText(error)}\n`);
    process.exit(1);
  });
}

const onShutdown: OnShutdown = (stop) => {
  let isStopping = false;
  const handler = async (): Promise<void> => {
    if (isStopping) return;
    isStopping = true;
    await stop();
    endProcess(0);
  };
  for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => void handler());
};

function errorText(error: unknown): string {
  const { syscall, path } = (error ?? {}) as Partial<NodeJS.ErrnoException>;
  if (syscall && path) return fileErrorText(syscall, path, error);
  if (!(error instanceof CodedError)) return messageOf(error);
  const { problems } = error.detail as { readonly problems?: readonly string[] };
  return problems ? problems.join('\n') : error.message;
}
