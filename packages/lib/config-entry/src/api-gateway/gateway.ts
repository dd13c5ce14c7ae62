import { quoteGo } from '@tribune/http-api';
import type { Entries } from '../entries';
import { kindNamed } from '../kinds';
import { apiGateway, type ApiGateway } from '../kinds/api-gateway';
import { boundApiGateway, type BoundApiGateway } from '../kinds/bound-api-gateway';
import type { Reference } from '../settings/resource';
import { Findings, type Finding } from './findings';
import { hasHost, isFor, protocolOfRoute } from './route';
import { servicesOfRoute, type Route } from './services-of-route';

type Listener = NonNullable<ApiGateway['Listeners']>[number];

interface Binding {
  readonly listener: Listener;
  readonly certificates: readonly Reference[];
  readonly routes: Reference[];
}

const VALID: Finding = ['Accepted', 'True', 'Accepted', 'gateway is valid'];
const INVALID: Finding = ['Accepted', 'False', 'InvalidCertificates', 'gateway references invalid certificates'];
const RESOLVED: Finding = ['ResolvedRefs', 'True', 'ResolvedRefs', 'resolved refs'];
const missing = (certificate: string): Finding => [
  'ResolvedRefs',
  'False',
  'InvalidCertificateRef',
  `certificate ${quoteGo(certificate)} not found`,
];
const UNIQUE: Finding = ['Conflicted', 'False', 'NoConflict', 'listener has no route conflicts'];
const CONFLICTED: Finding = [
  'Conflicted',
  'True',
  'RouteConflict',
  'TCP-based listeners currently only support binding a single route',
];

/** An API gateway while its routes are being bound. */
export class GatewayBinding {
  private readonly bindings: readonly Binding[];
  private readonly services = new Map<string, Reference[]>();
  private readonly findings = new Findings();
  private readonly isAccepted: boolean;

  constructor(
    private readonly gateway: ApiGateway,
    private readonly entries: Entries,
  ) {
    const exists = ({ Kind, Name }: Reference): boolean => entries.get(kindNamed(Kind)!, Name) !== undefined;
    let isComplete = true;
    this.bindings = (gateway.Listeners ?? []).map((listener) => {
      const wanted = listener.TLS.Certificates ?? [];
      const lost = wanted.filter((one) => !exists(one)).at(-1);
      this.findings.set(lost ? missing(lost.Name) : RESOLVED, this.placeOf(listener));
      isComplete &&= lost === undefined;
      return { listener, certificates: wanted.filter(exists), routes: [] };
    });
    this.isAccepted = isComplete;
    this.findings.set(isComplete ? VALID : INVALID);
  }

  /** Binds a route to the listeners that the parent names, or to all that fit. Returns why there is a problem. */
  bind(route: Route, isRouteAccepted: boolean, { SectionName }: Reference): string | undefined {
    const { Name: gateway } = this.gateway;
    const named = this.bindings.filter(({ listener }) => SectionName === '' || SectionName === listener.Name);
    const fitting = named.filter(({ listener }) => isFor(listener.Protocol, route));
    const to = `failed to bind route to gateway ${gateway}`;
    if (this.bindings.length === 0) return 'route cannot bind because gateway has no listeners';
    if (named.length > 0 && !this.isAccepted) return `${to}: gateway has not been accepted`;
    if (named.length > 0 && !isRouteAccepted) return `${to}: route has not been accepted`;
    const reachable = fitting.filter(({ listener }) => hasHost(route, listener.Hostname));
    for (const { routes } of reachable) this.add(routes, route);
    if (reachable.length > 0) for (const service of servicesOfRoute(route)) this.add(this.routesTo(service), route);
    const other = named.find(({ listener }) => !hasHost(route, listener.Hostname));
    if (other) return `${to}: listener ${other.listener.Name} is does not have any hostnames that match the route`;
    if (reachable.length > 0) return undefined;
    const start = `failed to bind route ${route.Name} to gateway ${gateway}`;
    if (SectionName === '' || named.length === 0) return `${start} with listener '${SectionName}'`;
    return `${start}: listener ${SectionName} is not a ${protocolOfRoute(route)} listener`;
  }

  private routesTo(service: string): Reference[] {
    const routes = this.services.get(service) ?? [];
    this.services.set(service, routes);
    return routes;
  }

  private add(routes: Reference[], { Kind, Name }: Route): void {
    if (!routes.some((one) => one.Kind === Kind && one.Name === Name)) routes.push({ Kind, Name, SectionName: '' });
  }

  /** The gateway with its status, after all routes were bound. */
  withStatus(now: string): ApiGateway {
    for (const { listener, routes } of this.bindings)
      this.findings.set(listener.Protocol === 'tcp' && routes.length > 1 ? CONFLICTED : UNIQUE, this.placeOf(listener));
    return { ...this.gateway, Status: this.findings.status(this.gateway.Status, now) };
  }

  bound(): BoundApiGateway {
    const former = this.entries.get(boundApiGateway, this.gateway.Name)?.Listeners ?? [];
    // As in Consul: an empty list once there were routes.
    const noRoutes = (name: string) => (former.find(({ Name }) => Name === name)?.Routes ? [] : null);
    return {
      ...boundApiGateway.type.zero,
      Kind: boundApiGateway.kind,
      Name: this.gateway.Name,
      Listeners: this.bindings.map(({ listener, routes, certificates }) => ({
        Name: listener.Name,
        Routes: orNull(routes) ?? noRoutes(listener.Name),
        Certificates: orNull(certificates),
      })),
      Services: Object.fromEntries([...this.services].sort(([a], [b]) => (a < b ? -1 : 1))),
    };
  }

  private placeOf({ Name }: Listener): Reference {
    return { Kind: apiGateway.kind, Name: this.gateway.Name, SectionName: Name };
  }
}

const orNull = <T>(list: readonly T[]): readonly T[] | null => (list.length === 0 ? null : list);
