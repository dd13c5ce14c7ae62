import { bool, float64, list, nullable, optional, record, text, type ValueOf } from '@tribune/http-api';
import { firstProblem, head, listOf, meta, metaProblems, type Kind } from '../kind';

const limits = record('GlobalRateLimitConfig', {
  ReadRate: nullable(float64),
  WriteRate: nullable(float64),
  priority: bool,
  excludeEndpoints: list(text),
});

const type = record('GlobalRateLimitConfigEntry', { ...head, config: optional(limits), ...meta });

export type GlobalRateLimit = ValueOf<typeof type>;

/** How many requests all clients together may send to each server. */
export const rateLimit: Kind<GlobalRateLimit> = {
  kind: 'rate-limit',
  scope: 'cluster',
  type,
  problemOf: ({ Name, config, Meta }) =>
    firstProblem(
      () => (Name === '' ? 'Name is required for rate-limit config entry' : undefined),
      () => (Name === 'global' ? undefined : "Name for rate-limit config entry must be 'global'"),
      () => (config ? undefined : 'Config is required for rate-limit config entry'),
      () => rateProblem('readRate', config!.ReadRate),
      () => rateProblem('writeRate', config!.WriteRate),
      () => emptyNameProblem(config!.excludeEndpoints ?? []),
      () => listOf(metaProblems(Meta)),
    ),
};

const rateProblem = (name: string, rate: number | null): string | undefined =>
  rate !== null && rate < 0 ? `${name} must be non-negative, got ${rate.toFixed(6)}` : undefined;

function emptyNameProblem(names: readonly string[]): string | undefined {
  const at = names.indexOf('');
  return at === -1 ? undefined : `excludeEndpoints[${at}] cannot be empty`;
}
