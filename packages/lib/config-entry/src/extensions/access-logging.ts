import { anything, duration, list, map, optional, record, text, uint32, type ValueOf } from '@tribune/http-api';
import { listOf } from '../kind';
import { checkOf } from './arguments';
import { grpcService, placeProblems, targetProblems } from './target';

const config = record('AccessLog', {
  LogName: text,
  GrpcService: optional(grpcService),
  BufferFlushInterval: optional(duration),
  BufferSizeBytes: uint32,
  FilterStateObjectsToLog: list(text),
  RetryPolicy: optional(
    record('RetryPolicy', {
      RetryBackOff: optional(
        record('RetryBackOff', { BaseInterval: optional(duration), MaxInterval: optional(duration) }),
      ),
      NumRetries: uint32,
    }),
  ),
  Body: anything,
  Attributes: map(anything),
  ResourceAttributes: map(anything),
});

/** Sends access logs to an OpenTelemetry collector. */
export const accessLogging = record('otelAccessLogging', { ProxyType: text, ListenerType: text, Config: config });

export const accessLoggingProblem = checkOf(
  accessLogging,
  (given) => listOf([...placeProblems(given), ...configProblems(given.Config)]),
  '',
);

function configProblems({ GrpcService }: ValueOf<typeof config>): readonly string[] {
  if (!GrpcService) return ['missing GrpcService'];
  const problem = listOf(targetProblems('GrpcService', GrpcService.Target));
  return problem === undefined ? [] : [`failed to validate Config.GrpcService: ${problem}`];
}
