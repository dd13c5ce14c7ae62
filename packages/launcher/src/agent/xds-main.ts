import { instanceFilter } from '@tribune/catalog-api/instance-filter';
import { readOptions } from '@tribune/formats/options';
import { createLogger, runService, type OnShutdown } from '@tribune/platform';
import { commandLineSpecs, createXdsProcess, readCommandLine } from '@tribune/xds/worker';
import { keepHeapSmall } from '../host/heap-size';

async function main(onShutdown: OnShutdown): Promise<void> {
  const startedUp = keepHeapSmall();
  const flags = readOptions(commandLineSpecs);
  const line = readCommandLine(flags);
  const logger = createLogger({ level: line.logLevel, format: flags['log-json'] === 'true' ? 'json' : 'text' });
  const xds = createXdsProcess(flags, line, logger, instanceFilter);
  onShutdown(() => xds.stop());
  await xds.start();
  startedUp();
  logger.info('xds started', { grpcPort: xds.grpcPort, adminPort: xds.adminPort });
}

runService(main);
