import { Controller, Inject } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import { instanceRecord, joinMap, parseGoBool, quoteGo } from '@tribune/http-api';
import { badRequest, notFound } from '@tribune/platform/http-error';
import type { AgentApi, AgentOutcome, LocalService } from '@tribune/protocol';
import { isInTenant, localName, type StoredName } from '@tribune/tenancy';
import { RowMemo } from '../../answers/row-memo';
import { RowFilter } from '../../../core/queries/filter/row-filter';
import type { Call } from '../../call';
import { unmetCondition } from '../../../core/calls/refusals';
import { bytes, json, type Reply } from '../../reply';
import { Serves } from '../../route';
import type { CatalogApiOptions } from '../../../wiring/options';
import { QueryRun, type QueryResources } from '../../../core/queries/query-run';
import { AGENT, OPTIONS, QUERY_RESOURCES } from '../../../wiring/tokens';
import { contentHash } from './content-hash';
import { LocalAccess, visible } from './local-access';
import { LocalBlocking } from './local-blocking';
import { LocalServices } from './local-services';
import { enableFlag, outcomeReply, readServiceDefinition } from './agent-request';
import { serviceEntryJson } from './service-entry.json';
import { localTenant, storedTail } from '../../local-tenant';

const REPLACE = 'replace-existing-checks';

/** `/v1/agent/services` and `/v1/agent/service/…`: this agent's own services. */
@Controller()
export class AgentServicesController {
  private readonly entries = new RowMemo<LocalService>(
    ({ service }, hasTenants) => serviceEntryJson(service, this.options.datacenter, hasTenants),
    ({ service }) => [service],
  );

  constructor(
    @Inject(AGENT) private readonly agent: AgentApi,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
    private readonly services: LocalServices,
    private readonly blocking: LocalBlocking,
    private readonly access: LocalAccess,
  ) {}

  @Serves('GET /v1/agent/services')
  async list(call: Call): Promise<Reply> {
    const tenant = localTenant(call, this.options);
    const own = (await this.services.listed()).filter(({ service }) => isInTenant(tenant, service.id));
    const { rows, headers } = await visible(call.caller, own, ({ service }) => toRead.instance(service));
    const { hasTenants, layout } = call;
    const filter = RowFilter.of(call.query.get('filter'), instanceRecord, hasTenants);
    const run = QueryRun.of(this.resources, call);
    const wanted = filter ? await filter.select(rows, (row) => this.entries.toJson(row, hasTenants), run) : rows;
    const texts = wanted.map(
      (row) => [localName(row.service.id), this.entries.encode(row, layout !== 'compact', hasTenants)] as const,
    );
    return bytes('application/json', joinMap(new Map(texts), layout), headers);
  }

  @Serves('GET /v1/agent/service/{id}')
  async get(call: Call): Promise<Reply> {
    const id = storedTail(call, this.options);
    const { datacenter } = this.options;
    const { entry, hash } = await this.blocking.until(call, async () => {
      const [found] = await this.services.all((service) => service.id === id);
      if (found) await call.caller.require(toRead.instance(found.service));
      else await call.caller.grant();
      const hash = found ? contentHash(found.service) : 'gone';
      return { hash, entry: found && serviceEntryJson(found.service, datacenter, call.hasTenants, hash) };
    });
    if (!entry) throw notFound(`unknown service ID: ${call.tail}`);
    return json(entry, ['X-Consul-Contenthash', hash]);
  }

  @Serves('PUT /v1/agent/service/register')
  async register(call: Call): Promise<Reply> {
    const definition = await readServiceDefinition(call, this.options);
    const replaceExistingChecks = call.query.has(REPLACE) && parseGoBool(call.query.get(REPLACE)) !== false;
    const token = definition.token || call.caller.token;
    const { origin } = call.caller;
    const isGuarded = this.access.guardsChecksOf(call);
    const isNew = call.query.has('only-new');
    const register = async (): Promise<AgentOutcome> => {
      if (isNew) await this.requireFree(definition.service.id);
      return this.agent.registerService({ ...definition, token, isGuarded }, { replaceExistingChecks, origin });
    };
    return outcomeReply(await this.access.registerService(call.caller, definition, register, isNew));
  }

  /** The catalog stores IDs that differ only in letter case in one row. */
  private async requireFree(id: StoredName): Promise<void> {
    const taken = (await this.services.listed()).find(({ service }) => service.id.toLowerCase() === id.toLowerCase());
    if (!taken) return;
    const name = quoteGo(localName(taken.service.id));
    throw unmetCondition(`This agent already has an instance with the ID ${name}. Give the new one another ID.`);
  }

  @Serves('PUT /v1/agent/service/deregister/{id}')
  async deregister(call: Call): Promise<Reply> {
    const id = storedTail(call, this.options);
    await this.access.service(call.caller, id);
    return outcomeReply(await this.agent.deregisterService(id, call.caller.origin));
  }

  @Serves('PUT /v1/agent/service/maintenance/{id}')
  async maintenance(call: Call): Promise<Reply> {
    if (call.tail === '') throw badRequest('Missing service ID');
    const enable = enableFlag(call);
    const id = storedTail(call, this.options);
    await this.access.service(call.caller, id);
    const reason = call.query.get('reason');
    return outcomeReply(await this.agent.serviceMaintenance(id, enable, reason, call.caller));
  }
}
