import type { Read } from '@tribune/consul-data/forms';
import type { Question, ServerApi } from '../http/server-api';
import { indexedGatewayDump, serviceSpecificRequest } from '../structures/catalog';
import { indexedServiceTopology } from '../structures/operator';
import { instancesOf } from './instances';
import { askerOf, method, metaOf, readParameters, type Call, type Methods } from './method';

type Request = Read<typeof serviceSpecificRequest>;

/** A service beside another one, as the web UI shows it. */
interface Neighbour {
  readonly Name: string;
  readonly Source: string;
  readonly Intention: object;
}
interface Topology {
  readonly Protocol: string;
  readonly TransparentProxy: boolean;
  readonly FilteredByACLs: boolean;
  readonly Upstreams: readonly Neighbour[];
  readonly Downstreams: readonly Neighbour[];
}
interface GatewayLink {
  readonly Service: { readonly Name: string };
}

/** Services without instances, which agents show by their name. */
const ROUTED = 'routing-config';

const byName = <T>(neighbours: readonly Neighbour[], of: (one: Neighbour) => T): Readonly<Record<string, T>> =>
  Object.fromEntries(neighbours.map((one) => [one.Name, of(one)]));

const ask = (call: Call, request: Request, path: Question['path'], query: object = {}): ReturnType<ServerApi['ask']> =>
  call.api.ask({ path, query: { ...readParameters(request), ...query } }, askerOf(call, request));

/** The pages of Consul's web UI about what is connected with a service. */
export const neighbourMethods: Methods = {
  'Internal.ServiceTopology': method(serviceSpecificRequest, indexedServiceTopology, async (request, call) => {
    const path = ['internal', 'ui', 'service-topology', request.ServiceName] as const;
    const answer = await ask(call, request, path, { kind: [request.ServiceKind] });
    const { Protocol, TransparentProxy, FilteredByACLs, ...sides } = answer.json as Topology;
    const Upstreams = call.state.guard.kept(sides.Upstreams) ?? [];
    const Downstreams = call.state.guard.kept(sides.Downstreams) ?? [];
    const present = [...Upstreams, ...Downstreams].filter(({ Source }) => Source !== ROUTED);
    const names = present.map(({ Name }) => Name);
    const instances = await instancesOf(names, ['service', 'connect'], request, call);
    const of = (side: readonly Neighbour[]): readonly object[] =>
      side.flatMap(({ Name, Source }) => (Source === ROUTED ? [] : (instances.get(Name) ?? [])));
    const decision = ({ Intention }: Neighbour): object => Intention;
    const source = ({ Source }: Neighbour): string => Source;
    const ServiceTopology = {
      ...{ TransparentProxy, MetricsProtocol: Protocol },
      ...{ Upstreams: of(Upstreams), Downstreams: of(Downstreams) },
      ...{ UpstreamDecisions: byName(Upstreams, decision), DownstreamDecisions: byName(Downstreams, decision) },
      ...{ UpstreamSources: byName(Upstreams, source), DownstreamSources: byName(Downstreams, source) },
    };
    return { ServiceTopology, FilteredByACLs, ...metaOf(answer) };
  }),
  'Internal.GatewayServiceDump': method(serviceSpecificRequest, indexedGatewayDump, async (request, call) => {
    const answer = await ask(call, request, ['catalog', 'gateway-services', request.ServiceName]);
    const links = call.state.guard.kept(answer.json as readonly GatewayLink[] | null) ?? [];
    const names = links.map(({ Service }) => Service.Name);
    const instances = await instancesOf(names, ['service'], request, call);
    const Dump = links.flatMap((link) => {
      const found = instances.get(link.Service.Name) ?? [];
      return (found.length > 0 ? found : [{}]).map((one) => ({ ...one, GatewayService: link }));
    });
    return { Dump, ...metaOf(answer), ConsistencyLevel: '' };
  }),
};
