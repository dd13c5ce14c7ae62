import { instanceFilter } from '@tribune/catalog-api/instance-filter';
import { readOptions } from '@tribune/formats/options';
import { createLogger, runService, type LogLevel, type OnShutdown } from '@tribune/platform';
import { commandLineSpecs, createXdsProcess } from '@tribune/xds/worker';
import { keepHeapSmall } from '../host/heap-size';

async function main(onShutdown: OnShutdown): Promise<void> {
  const startedUp = keepHeapSmall();
  const flags = readOptions(commandLineSpecs);
  const level = flags['log-level'] as LogLevel;
  const logger = createLogger({ level, format: flags['log-json'] === 'true' ? 'json' : 'text' });
  const xds = createXdsProcess(flags, logger, instanceFilter);
  onShutdown(() => xds.stop());
  await xds.start();
  startedUp();
  logger.info('xds started', { grpcPort: xds.grpcPort, adminPort: xds.adminPort });
}

runService(main);
