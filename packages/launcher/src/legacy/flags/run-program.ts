import type { PieceName } from '@tribune/config';
import { createLogger, readOptions, runService, useHostResolver, type LogLevel } from '@tribune/platform';
import { keepHeapSmall } from '../../host/heap-size';
import { settingsOf, type Program } from './program';
import { ProgramRun } from './program-run';
import { hostWarnings } from '../../host/host-warnings';

const PROGRAMS: Readonly<Record<PieceName, () => unknown>> = {
  gossip: () => require('./gossip'),
  'raft-core': () => require('./raft-core'),
  'health-runner': () => require('./health-runner'),
  'catalog-api': () => require('./catalog-api'),
  'dns-gateway': () => require('./dns-gateway'),
};

/** Runs a piece with the flags and variables of its program, until a signal ends it. */
export function runProgram(name: PieceName): void {
  runService(async (onShutdown) => {
    process.stderr.write(
      `The flags and variables of ${name} are deprecated. Use 'tribune agent -pieces=${name} -config-dir=DIRECTORY' instead, which reads the configuration of the agent.\n`,
    );
    useHostResolver();
    const startedUp = keepHeapSmall();
    const { program } = PROGRAMS[name]() as { readonly program: Program };
    const flags = readOptions(program.specs);
    const format = flags['log-json'] === 'true' ? 'json' : 'text';
    const logger = createLogger({ level: flags['log-level'] as LogLevel, format });
    for (const warning of hostWarnings()) logger.warn(warning);
    const settings = await settingsOf(name, program, flags, logger);
    const run = new ProgramRun(settings, logger);
    onShutdown(() => run.stop());
    process.on('SIGHUP', () => run.reloadCertificates());
    await run.start();
    startedUp();
    logger.info(...program.started(run.ports, settings.config));
  });
}
