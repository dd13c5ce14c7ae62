import { Controller, Inject } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import { asksForPeer, checkRecord, serviceHealthRecord } from '@tribune/http-api';
import { badRequest, serverError } from '@tribune/platform/http-error';
import { serveDiscovery } from '../../answers/discovery';
import { needs } from '../../answers/read-access';
import { Reads, type ReadSpec } from '../../answers/reads';
import { SingleReads } from '../../answers/single-reads';
import { onNodesWith, passingOnly, tagsOf, topicsOfService, rowSelectionOf } from '../catalog/query-parameters';
import { nodeMetaOf } from '../../node-meta';
import { GATEWAY_TOPICS } from '../../../core/catalog/gateways';
import type { Call } from '../../call';
import type { Answering, Reply } from '../../reply';
import { Serves } from '../../route';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS } from '../../../wiring/tokens';
import { Explanation } from './explanation';
import { HealthService } from './health.service';
import { aboutService } from '../catalog/one-service';
import { failoverPlaces } from '../../../core/catalog/sameness';

@Controller()
export class HealthController {
  constructor(
    private readonly health: HealthService,
    private readonly reads: Reads,
    private readonly singleReads: SingleReads,
    private readonly explanation: Explanation,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/health/service/{service}')
  service(call: Call): Answering | Promise<Answering> {
    return call.query.has('explain') ? this.explained(call) : this.instances(call, false);
  }

  /** `?explain`: all instances, and which answers lack them. */
  private async explained(call: Call): Promise<Reply> {
    const service = call.qualify(call.requiredTail('Missing service name'));
    if (asksForPeer(call.reach, call.query)) throw badRequest('explain: not possible for services of a peer');
    if (groupOf(call) !== '') throw badRequest('explain: not possible for a sameness group');
    const chosen = { tags: tagsOf(call), nodeMeta: nodeMetaOf(call), passingOnly: passingOnly(call) };
    const selection = rowSelectionOf(call, serviceHealthRecord, this.options)();
    return this.singleReads.answer(call, topicsOfService(call, service), (tables, grant, run) =>
      this.explanation.of(tables, grant, { service, chosen, selection }, run),
    );
  }

  @Serves('GET /v1/health/connect/{service}')
  connect(call: Call): Answering | Promise<Answering> {
    return this.instances(call, true);
  }

  /** Instances of the ingress gateways that lead to a service. */
  @Serves('GET /v1/health/ingress/{service}')
  ingress(call: Call): Answering | Promise<Answering> {
    const name = call.qualify(call.requiredTail('Missing service name'));
    if (groupOf(call) !== '') throw badRequest('Ingress gateways cannot be found through a sameness group');
    const instances = { tags: tagsOf(call), nodeMeta: nodeMetaOf(call), passingOnly: passingOnly(call) };
    const selection = rowSelectionOf(call, serviceHealthRecord, this.options);
    const evaluate: ReadSpec['evaluate'] = onNodesWith(instances.nodeMeta, (tables) =>
      this.health.ingress(tables, name, instances, selection()),
    );
    const access = { ...needs(toRead.service(name)), isFiltered: true };
    return this.reads.serve(call, { topics: GATEWAY_TOPICS, access, family: 'discovery', cacheable: true, evaluate });
  }

  private instances(call: Call, connect: boolean): Answering | Promise<Answering> {
    const name = call.qualify(call.requiredTail('Missing service name'));
    const instances = {
      tags: connect ? [] : tagsOf(call),
      nodeMeta: nodeMetaOf(call),
      connect,
      passingOnly: passingOnly(call),
    };
    const selection = rowSelectionOf(call, serviceHealthRecord, this.options);
    const group = groupOf(call);
    if (group === '') {
      const evaluate = aboutService(
        call.query,
        name,
        onNodesWith(instances.nodeMeta, (tables) => this.health.instances(tables, name, instances, selection())),
      );
      return serveDiscovery(this.reads, call, evaluate, topicsOfService(call, name, connect));
    }
    const evaluate: ReadSpec['evaluate'] = (tables, grant) => {
      const places = failoverPlaces(tables, grant, name, group);
      if (typeof places === 'string') throw serverError(places);
      return this.health.ofGroup(places, instances, selection());
    };
    return serveDiscovery(this.reads, call, evaluate, GATEWAY_TOPICS);
  }

  @Serves('GET /v1/health/node/{node}')
  node(call: Call): Answering | Promise<Answering> {
    const name = call.qualifyNode(call.requiredTail('Missing node name'));
    const selection = rowSelectionOf(call, checkRecord, this.options);
    return serveDiscovery(this.reads, call, (tables) => this.health.onNode(tables, name, selection()), [
      { kind: 'node', node: name },
    ]);
  }

  @Serves('GET /v1/health/checks/{service}')
  checks(call: Call): Answering | Promise<Answering> {
    const name = call.qualify(call.requiredTail('Missing service name'));
    const nodeMeta = nodeMetaOf(call);
    const selection = rowSelectionOf(call, checkRecord, this.options);
    return serveDiscovery(
      this.reads,
      call,
      onNodesWith(nodeMeta, (tables) => this.health.ofService(tables, name, nodeMeta, selection())),
    );
  }

  @Serves('GET /v1/health/state/{state}')
  state(call: Call): Answering | Promise<Answering> {
    const state = call.requiredTail('Missing check state');
    const nodeMeta = nodeMetaOf(call);
    const selection = rowSelectionOf(call, checkRecord, this.options);
    return serveDiscovery(
      this.reads,
      call,
      onNodesWith(nodeMeta, (tables) => this.health.inState(tables, state, nodeMeta, selection())),
    );
  }
}

/** Returns the sameness group that the request names, or ''. Go's client library sends the long parameter. */
function groupOf({ hasTenants, query }: Call): string {
  const group = hasTenants ? query.get('sg') || query.get('sameness-group') : '';
  if (group !== '' && query.get('peer') !== '') throw badRequest('peer-name and sameness-group are mutually exclusive');
  return group;
}
