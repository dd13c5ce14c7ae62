import type { Change } from '../consistency';
import type { Entries } from '../entries';
import type { Entry } from '../kind';
import { oneNamed } from '../name';
import { apiGateway } from '../kinds/api-gateway';
import { boundApiGateway } from '../kinds/bound-api-gateway';
import { fileSystemCertificate } from '../kinds/file-system-certificate';
import { httpRoute } from '../kinds/http-route';
import { inlineCertificate } from '../kinds/inline-certificate';
import { proxyDefaults } from '../kinds/proxy-defaults';
import { serviceDefaults } from '../kinds/service-defaults';
import { tcpRoute } from '../kinds/tcp-route';
import { ROUTING_KINDS } from '../chain/sources';
import { Findings, type Finding } from './findings';
import { GatewayBinding } from './gateway';
import { acceptanceOf } from './route';
import type { Route } from './services-of-route';

/** Entries that decide which routes belong to which gateways. */
export const API_GATEWAY_KINDS: readonly string[] = [
  apiGateway.kind,
  boundApiGateway.kind,
  httpRoute.kind,
  tcpRoute.kind,
  fileSystemCertificate.kind,
  inlineCertificate.kind,
  proxyDefaults.kind,
  serviceDefaults.kind,
  ...ROUTING_KINDS.map(({ kind }) => kind),
];

const BOUND: Finding = ['Bound', 'True', 'Bound', 'successfully bound route'];
const NO_GATEWAY: Finding = ['Bound', 'False', 'GatewayNotFound', 'gateway was not found'];
const unbound = (problem: string): Finding => ['Bound', 'False', 'FailedToBind', problem];

/**
 * Binds routes to API gateways. Yields every route and gateway with its status, and the `bound-api-gateway` entries, one at a
 * time, so that a caller can spread the work. An entry that is already as it should be comes out unchanged.
 */
export function* bindApiGateways(entries: Entries, now: string): Generator<Change> {
  const gateways = new Map(entries.ofKind(apiGateway).map((one) => [one.Name, new GatewayBinding(one, entries)]));
  for (const route of [...entries.ofKind(httpRoute), ...entries.ofKind(tcpRoute)])
    yield changeTo({ ...route, Status: bindRoute(route, gateways, entries).status(route.Status, now) });
  for (const gateway of gateways.values()) {
    yield changeTo(gateway.withStatus(now));
    yield changeTo(gateway.bound());
  }
  for (const { Kind: kind, Name: name } of entries.ofKind(boundApiGateway))
    if (!gateways.has(name)) yield { kind, name, entry: undefined };
}

const changeTo = <E extends Entry>(entry: E): Change => ({ kind: entry.Kind, name: entry.Name, entry });

function bindRoute(route: Route, gateways: ReadonlyMap<string, GatewayBinding>, entries: Entries): Findings {
  const findings = new Findings();
  const acceptance = acceptanceOf(route, entries);
  findings.set(acceptance);
  for (const parent of route.Parents ?? []) {
    const name = oneNamed([...gateways.keys()], parent.Name, (one) => one);
    const gateway = name === undefined ? undefined : gateways.get(name);
    const problem = gateway?.bind(route, acceptance[1] === 'True', parent);
    findings.set(!gateway ? NO_GATEWAY : problem === undefined ? BOUND : unbound(problem), parent);
  }
  return findings;
}
