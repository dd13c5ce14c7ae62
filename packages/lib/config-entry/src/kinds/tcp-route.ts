import { list, record, type ValueOf, optional } from '@tribune/http-api';
import { firstProblem, head, listOf, meta, metaProblems, nameText, type Kind } from '../kind';
import { routeSecretProblem, serviceTls } from '../settings/gateway-tls';
import { parentsOrDefault, parentsProblem, reference, status, withStatusOf } from '../settings/resource';
import { gatewayLimits, gatewayLimitsProblem } from './proxy-settings';

const type = record('TCPRouteConfigEntry', {
  ...head,
  Parents: list(reference),
  Services: list(record('TCPService', { Name: nameText, TLS: optional(serviceTls), Limits: optional(gatewayLimits) })),
  ...meta,
  Status: status,
});
export type TcpRoute = ValueOf<typeof type>;

/** Sends the connections of an API gateway to a service. */
export const tcpRoute: Kind<TcpRoute> = {
  kind: 'tcp-route',
  type,
  normalize: (entry) => ({ ...entry, Parents: parentsOrDefault(entry.Parents) }),
  problemOf: ({ Services, Parents, Meta }) =>
    firstProblem(
      () => ((Services ?? []).length > 1 ? 'tcp-route currently only supports one service' : undefined),
      () => parentsProblem(Parents),
      () => listOf(metaProblems(Meta)),
      ...(Services ?? []).map(({ TLS, Limits }, place) => () => {
        const problem = routeSecretProblem(TLS) ?? gatewayLimitsProblem(Limits);
        return problem && `Service[${place}], ${problem}`;
      }),
    ),
  replace: withStatusOf,
};
