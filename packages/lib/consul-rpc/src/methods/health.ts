import {
  checksInStateRequest,
  indexedCheckServiceNodes,
  indexedHealthChecks,
  serviceSpecificRequest,
} from '../structures/catalog';
import { chosen } from './catalog';
import { read, type Methods } from './method';

/** Values of `HealthFilterType`. */
const WITHOUT_CRITICAL = 1;
const ONLY_PASSING = 2;

interface Instance {
  readonly Checks: readonly { readonly Status: string }[];
}
const isCritical = ({ Checks: checks }: Instance): boolean => checks.some(({ Status }) => Status === 'critical');

export const healthMethods: Methods = {
  'Health.ServiceNodes': read(
    serviceSpecificRequest,
    indexedCheckServiceNodes,
    (request) => ({
      path: ['health', request.Ingress ? 'ingress' : request.Connect ? 'connect' : 'service', request.ServiceName],
      query: { ...chosen(request), passing: request.HealthFilterType === ONLY_PASSING },
    }),
    (instances: readonly Instance[], { HealthFilterType: filter }, guard) => ({
      Nodes: guard.kept(filter === WITHOUT_CRITICAL ? instances.filter((one) => !isCritical(one)) : instances),
    }),
  ),
  'Health.ServiceChecks': read(
    serviceSpecificRequest,
    indexedHealthChecks,
    ({ ServiceName }) => ({ path: ['health', 'checks', ServiceName] }),
    (checks) => ({ HealthChecks: checks }),
  ),
  'Health.ChecksInState': read(
    checksInStateRequest,
    indexedHealthChecks,
    ({ State }) => ({ path: ['health', 'state', State] }),
    (checks) => ({ HealthChecks: checks }),
  ),
};
