import type { Local } from '@tribune/tenancy';
import type { CheckDefinition } from '../service-definition';
import { expectationProblems } from './check-expectations';
import type { DefinitionProblem } from './definition-problem';

const connects = ({ http, tcp, udp, grpc, h2ping }: Local<CheckDefinition>): boolean =>
  Boolean(http || tcp || udp || grpc || h2ping);

/** Whether a check has a probe that only an agent can run. */
export const probesLocally = ({ osService, args }: Local<CheckDefinition>): boolean =>
  osService !== '' || args.length > 0;

const isAlias = (check: Local<CheckDefinition>): boolean => check.aliasNode !== '' || check.aliasService !== '';

export const isCheckStatus = (status: string): boolean => ['', 'passing', 'warning', 'critical'].includes(status);

/** The rules of Consul's `CheckType.Validate`, in its order, and then those of the further fields; returns all problems, not only the first. */
export function checkTypeProblems(check: Local<CheckDefinition>, path: string, prefix: string): DefinitionProblem[] {
  const runs = connects(check) || probesLocally(check);
  const { startPeriodNs = 0 } = check;
  const rules: [broken: boolean, field: string, text: string][] = [
    [check.intervalNs > 0 && check.ttlNs > 0, 'Interval', 'Interval and TTL cannot both be specified'],
    [
      runs && check.intervalNs <= 0,
      'Interval',
      'Interval must be > 0 for Script, HTTP, H2PING, TCP, UDP or OSService checks',
    ],
    [runs && isAlias(check), 'Interval', 'Interval cannot be set for Alias checks'],
    [isAlias(check) && check.ttlNs > 0, 'TTL', 'TTL must be not be set for Alias checks'],
    [!runs && !isAlias(check) && check.ttlNs <= 0, 'TTL', 'TTL must be > 0 for TTL checks'],
    [check.outputMaxSize < 0, 'OutputMaxSize', 'MaxOutputMaxSize must be positive'],
    [
      check.failuresBeforeWarning > check.failuresBeforeCritical,
      'FailuresBeforeWarning',
      "FailuresBeforeWarning can't be higher than FailuresBeforeCritical",
    ],
    [startPeriodNs < 0, 'StartPeriod', 'StartPeriod must not be negative'],
    [startPeriodNs > 0 && !runs, 'StartPeriod', 'StartPeriod cannot be set for TTL or Alias checks'],
  ];
  const broken = rules.filter(([isBroken]) => isBroken).map(([, field, text]) => [field, text] as const);
  return [...broken, ...expectationProblems(check)].map(([field, text]) => ({
    kind: 'invalid',
    field: path + field,
    text: prefix + text,
  }));
}
