import { may, toRead, type Grant } from '@tribune/acl';
import type { Locality } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { readable, type StoredName, type Tenant } from '@tribune/tenancy';
import { ResourceEncoder } from '../codec/resource-encoder';
import type { ResourceSet } from '../delta/messages';
import { listener, serviceResources, type ServiceResources } from '../grpc-client/service-resources';
import type { Message } from '../resources/message';
import type { Resources } from '../resources/resources';
import { clientTenant } from './client-tenant';
import { FollowedState, type StreamClient } from './followed-state';
import type { XdsCollaborators, XdsOptions } from './proxy-configuration';
import { RemoteInstances } from './remote-instances';

export interface GrpcClient extends StreamClient {
  /** Its targets are services of this tenant. An empty part is that of the token. */
  readonly tenant: Tenant;
  /** Where it runs, if it says so. */
  readonly locality: Locality | null;
  /** The names in its `xds:///` targets. */
  readonly targets: () => readonly string[];
}

/** What one gRPC client has to be configured with, for as long as it is connected. */
export class ClientConfiguration {
  private readonly encoder = new ResourceEncoder();
  private readonly state: FollowedState;
  private readonly remote: RemoteInstances;
  private endpoints: ResourceSet['endpoints'] = new Map();
  private problems = '';

  constructor(
    private readonly client: GrpcClient,
    private readonly options: XdsOptions,
    private readonly collaborators: XdsCollaborators,
    signal: AbortSignal,
  ) {
    this.state = new FollowedState(client, collaborators, signal);
    this.remote = new RemoteInstances(client.token, collaborators, signal, this.state);
  }

  /** The client has other targets. */
  retarget(): void {
    this.state.changed();
  }

  /** Calls `use` with every new configuration. Rejects when the token does not exist. */
  follow(use: (resources: ResourceSet) => void): Promise<void> {
    return this.state.follow((tables, grant) => {
      const tenant = clientTenant(this.client.tenant, grant, this.collaborators.view);
      const targets = this.client.targets().map((name) => ({ name, service: tenant.name(serviceOf(name)) }));
      const allowed = targets.filter(({ service }) => may(grant.authorizer, toRead.service(service)));
      const services = [...new Set(allowed.map(({ service }) => service))].map((one) => this.service(one, tables));
      this.remote.follow(
        services.flatMap(({ asked }) => asked),
        grant.authorizer,
      );
      const watched = [services.flatMap(({ watch }) => watch)];
      if (this.remote.isAwaiting) return watched;
      const listeners = new Map(allowed.map(({ name, service }) => [name, listener(name, service)]));
      const { resources, problems } = this.encoder.encode(merged(services, listeners));
      this.report([...services.flatMap((one) => one.problems), ...problems, ...hidden(targets, allowed, grant)]);
      use(this.withoutUnknown(resources, services));
      return watched;
    });
  }

  /** A client keeps the endpoints that a response lacks, which it can have from an earlier stream. */
  private withoutUnknown(resources: ResourceSet, services: readonly ServiceResources[]): ResourceSet {
    const unknown = new Set(services.flatMap((one) => one.unknown).filter((name) => !this.endpoints.has(name)));
    this.endpoints = new Map([...resources.endpoints].filter(([name]) => !unknown.has(name)));
    return { ...resources, endpoints: this.endpoints };
  }

  private service(service: StoredName, tables: ReadTables): ServiceResources {
    const { locality } = this.client;
    return serviceResources(service, {
      ...this.options,
      tables,
      allTables: this.collaborators.view.tables,
      remote: this.remote,
      locality,
    });
  }

  private report(all: readonly string[]): void {
    const problems = readable(all.join('; '));
    if (problems !== '' && problems !== this.problems)
      this.collaborators.logger.warn('a part of the configuration of a gRPC client has no effect', { problems });
    this.problems = problems;
  }
}

/** `web` and `web:8080`: the port is that of the instances. */
const serviceOf = (target: string): string => target.replace(/:\d+$/, '');

const hidden = (
  targets: readonly { readonly service: string }[],
  allowed: readonly { readonly service: string }[],
  { accessor }: Grant,
): readonly string[] =>
  targets
    .filter((one) => !allowed.includes(one))
    .map(({ service }) => `token ${accessor} lacks permission 'service:read' on ${JSON.stringify(service)}`);

function merged(services: readonly ServiceResources[], listeners: ReadonlyMap<string, Message>): Resources {
  const all = (kind: keyof Resources): ReadonlyMap<string, Message> =>
    new Map(services.flatMap(({ resources }) => [...resources[kind]]));
  return {
    secrets: new Map(),
    clusters: all('clusters'),
    endpoints: all('endpoints'),
    listeners,
    routes: all('routes'),
  };
}
