import { Controller, Inject } from '@nestjs/common';
import { checkRecord, checkUpdate, sortedMap } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';
import type { AgentApi, AgentOutcome } from '@tribune/protocol';
import { isInTenant, isQualified, localName, unscoped, type StoredName } from '@tribune/tenancy';
import { RowFilter } from '../../../core/queries/filter/row-filter';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBody } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { QueryRun, type QueryResources } from '../../../core/queries/query-run';
import { AGENT, OPTIONS, QUERY_RESOURCES } from '../../../wiring/tokens';
import { checkEntryJson } from './check-entry.json';
import { outcomeReply, readCheckDefinition } from './agent-request';
import { LocalAccess } from './local-access';
import { localTenant, storedTail } from '../../local-tenant';

const STATUSES = ['passing', 'warning', 'critical'];

/** `/v1/agent/checks` and `/v1/agent/check/…`: this agent's own checks. */
@Controller()
export class AgentChecksController {
  constructor(
    @Inject(AGENT) private readonly agent: AgentApi,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
    private readonly access: LocalAccess,
  ) {}

  @Serves('GET /v1/agent/checks')
  async list(call: Call): Promise<Reply> {
    const tenant = localTenant(call, this.options);
    const all = await this.agent.checks();
    // A check of the namespace comes last, so it hides a check of the node that has the same ID.
    const own = [
      ...all.filter(({ serviceId }) => serviceId === ''),
      ...all.filter(({ serviceId }) => serviceId !== '' && isInTenant(tenant, serviceId)),
    ];
    const { rows, headers } = await this.access.visibleChecks(call.caller, own);
    const entries = rows.map((check) => [localName(check.checkId), checkEntryJson(check, call.hasTenants)] as const);
    const filter = RowFilter.of(call.query.get('filter'), checkRecord, call.hasTenants);
    const run = QueryRun.of(this.resources, call);
    const wanted = filter ? await filter.select(entries, ([, entry]) => entry, run) : entries;
    return json(sortedMap(Object.fromEntries(wanted)), headers);
  }

  @Serves('PUT /v1/agent/check/register')
  async register(call: Call): Promise<Reply> {
    const definition = await readCheckDefinition(call, this.options);
    const token = definition.token || call.caller.token;
    const isGuarded = this.access.guardsChecksOf(call);
    const register = (): Promise<AgentOutcome> =>
      this.agent.registerCheck({ ...definition, token, isGuarded }, call.caller.origin);
    return outcomeReply(await this.access.registerCheck(call.caller, definition, register));
  }

  @Serves('PUT /v1/agent/check/deregister/{id}')
  async deregister(call: Call): Promise<Reply> {
    const id = await this.checkIdOf(call);
    await this.access.check(call.caller, id);
    return outcomeReply(await this.agent.deregisterCheck(id, call.caller.origin));
  }

  @Serves('PUT /v1/agent/check/pass/{id}')
  pass(call: Call): Promise<Reply> {
    return this.note(call, 'passing');
  }

  @Serves('PUT /v1/agent/check/warn/{id}')
  warn(call: Call): Promise<Reply> {
    return this.note(call, 'warning');
  }

  @Serves('PUT /v1/agent/check/fail/{id}')
  fail(call: Call): Promise<Reply> {
    return this.note(call, 'critical');
  }

  @Serves('PUT /v1/agent/check/update/{id}')
  async update(call: Call): Promise<Reply> {
    const { bodyBytesMax } = this.options.limits;
    const { Status, Output } = await decodeBody(call, checkUpdate, { bytesMax: bodyBytesMax, isStrict: true });
    if (!STATUSES.includes(Status)) throw badRequest(`Invalid check status: '${Status}'`);
    return this.setStatus(call, Status, Output);
  }

  private note(call: Call, status: string): Promise<Reply> {
    return this.setStatus(call, status, call.query.get('note'));
  }

  private async setStatus(call: Call, status: string, output: string): Promise<Reply> {
    const id = await this.checkIdOf(call);
    await this.access.check(call.caller, id);
    return outcomeReply(await this.agent.updateTtl(id, status, output));
  }

  /** In a namespace, the ID means a check of that namespace, or else one of the node itself. */
  private async checkIdOf(call: Call): Promise<StoredName> {
    const id = storedTail(call, this.options);
    if (!isQualified(id)) return id;
    const checks = await this.agent.checks([id, call.tail]);
    if (checks.some(({ checkId }) => checkId === id)) return id;
    return checks.some(({ checkId, serviceId }) => checkId === call.tail && serviceId === '')
      ? unscoped(call.tail)
      : id;
  }
}
