import { Controller, Inject } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import { RemoteWrites, Datacenters } from '@tribune/federation';
import { deregisterRequest, instanceRecord, nodeRecord, registerRequest, serviceNodeRecord } from '@tribune/http-api';
import { registerCommand } from '@tribune/state-store';
import { badRequest, serverError } from '@tribune/platform/http-error';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import { serveDiscovery } from '../../answers/discovery';
import { needs } from '../../answers/read-access';
import { Reads } from '../../answers/reads';
import { gatewayServicesOf } from '../config-entry/gateways';
import { GATEWAY_TOPICS } from '../../../core/catalog/gateways';
import type { Call } from '../../call';
import { json, type Reply, type Answering } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes, explained } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS } from '../../../wiring/tokens';
import { agentTargets } from './agent-targets';
import { CatalogService } from './catalog.service';
import { onNodesWith, tagsOf, topicsOfNode, topicsOfService, rowSelectionOf } from './query-parameters';
import { nodeMetaOf } from '../../node-meta';
import { qualifiedRegistration } from './registration-tenant';
import { aboutService } from './one-service';

@Controller()
export class CatalogController {
  constructor(
    private readonly catalog: CatalogService,
    private readonly reads: Reads,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    private readonly datacenterNames: Datacenters,
    private readonly remote: RemoteWrites,
  ) {}

  @Serves('PUT /v1/catalog/register')
  async register(call: Call): Promise<Reply> {
    const body = await call.body();
    const request = decodeBytes(call, body, registerRequest, true, undefined, explained);
    const elsewhere = await this.remote.send(call, request.datacenter, body);
    if (elsewhere) return elsewhere;
    const command = registerCommand(request, this.options.datacenter, call.hasTenants);
    if (typeof command === 'string') {
      // As in Consul, an unknown token is reported first.
      await call.caller.grant();
      throw serverError(command);
    }
    return json(await this.catalog.register(qualifiedRegistration(call, request, command), call.caller));
  }

  @Serves('PUT /v1/catalog/deregister')
  async deregister(call: Call): Promise<Reply> {
    const body = await call.body();
    const request = decodeBytes(call, body, deregisterRequest, true, undefined, explained);
    const elsewhere = await this.remote.send(call, request.datacenter, body);
    if (elsewhere) return elsewhere;
    const { node, serviceId, checkId } = request;
    if (node === '') throw serverError('Must provide node');
    if (request.peerName !== '') throw badRequest('PeerName: only the peer can remove what it exports');
    const tenant = call.tenantWith(request);
    const stored = (id: string): StoredName => (id ? call.qualify(id, tenant) : NO_NAME);
    return json(
      await this.catalog.deregister(
        call.qualifyNode(node, tenant),
        stored(serviceId),
        stored(checkId),
        !call.query.has('lasting'),
        call.caller,
      ),
    );
  }

  /** The nearest first. */
  @Serves('GET /v1/catalog/datacenters')
  async datacenters(): Promise<Reply> {
    return json(await this.datacenterNames.names());
  }

  @Serves('GET /v1/catalog/nodes')
  nodes(call: Call): Answering | Promise<Answering> {
    const nodeMeta = nodeMetaOf(call);
    const selection = rowSelectionOf(call, nodeRecord, this.options);
    return serveDiscovery(
      this.reads,
      call,
      onNodesWith(nodeMeta, (tables) => this.catalog.nodes(tables, nodeMeta, selection())),
    );
  }

  @Serves('GET /v1/catalog/prometheus/agents')
  agents(call: Call): Answering | Promise<Answering> {
    return serveDiscovery(this.reads, call, agentTargets(call));
  }

  @Serves('GET /v1/catalog/services')
  services(call: Call): Answering | Promise<Answering> {
    const nodeMeta = nodeMetaOf(call);
    const selection = rowSelectionOf(call, serviceNodeRecord, this.options);
    return serveDiscovery(
      this.reads,
      call,
      onNodesWith(nodeMeta, (tables) => this.catalog.services(tables, nodeMeta, selection())),
    );
  }

  @Serves('GET /v1/catalog/service/{service}')
  service(call: Call): Answering | Promise<Answering> {
    return this.instances(call, false);
  }

  @Serves('GET /v1/catalog/connect/{service}')
  connect(call: Call): Answering | Promise<Answering> {
    return this.instances(call, true);
  }

  private instances(call: Call, connect: boolean): Answering | Promise<Answering> {
    const name = call.qualify(call.requiredTail('Missing service name'));
    const instances = { tags: connect ? [] : tagsOf(call), nodeMeta: nodeMetaOf(call), connect };
    const selection = rowSelectionOf(call, serviceNodeRecord, this.options);
    const topics = topicsOfService(call, name, connect);
    return serveDiscovery(
      this.reads,
      call,
      aboutService(
        call.query,
        name,
        onNodesWith(instances.nodeMeta, (tables) => this.catalog.instances(tables, name, instances, selection())),
      ),
      topics,
    );
  }

  @Serves('GET /v1/catalog/node/{node}')
  node(call: Call): Answering | Promise<Answering> {
    const name = call.qualifyNode(call.requiredTail('Missing node name'));
    const selection = rowSelectionOf(call, instanceRecord, this.options);
    return serveDiscovery(this.reads, call, (tables) => this.catalog.node(tables, name, selection()));
  }

  @Serves('GET /v1/catalog/node-services/{node}')
  nodeServices(call: Call): Answering | Promise<Answering> {
    const name = call.qualifyNode(call.requiredTail('Missing node name'));
    const selection = rowSelectionOf(call, instanceRecord, this.options);
    return serveDiscovery(
      this.reads,
      call,
      (tables) => this.catalog.nodeServices(tables, name, selection()),
      topicsOfNode(call),
    );
  }

  @Serves('GET /v1/catalog/gateway-services/{gateway}')
  gatewayServices(call: Call): Answering | Promise<Answering> {
    const gateway = call.qualify(call.requiredTail('Missing gateway name'));
    return this.reads.serve(call, {
      topics: GATEWAY_TOPICS,
      access: { ...needs(toRead.service(gateway)), isFiltered: true },
      family: 'discovery',
      cacheable: true,
      crossesTenants: true,
      evaluate: (tables, grant) => gatewayServicesOf(tables, gateway, grant, call.hasTenants),
    });
  }
}
