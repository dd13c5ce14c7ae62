import { Controller, Inject } from '@nestjs/common';
import { parseGoBool, preparedQuery, quoteGo, type PreparedQuery } from '@tribune/http-api';
import { HttpError, serverError, notFound } from '@tribune/platform/http-error';
import { CONDITIONS, withWanAddresses } from '@tribune/pipeline/forwarding';
import { Forward } from '@tribune/pipeline';
import { NO_NAME, tenantOf } from '@tribune/tenancy';
import { FILTERED } from '../../answers/read-access';
import { Reads, type ReadSpec, type Once } from '../../answers/reads';
import type { Call } from '../../call';
import { empty, json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS } from '../../../wiring/tokens';
import { givenIndex } from '../../given-index';
import { PreparedQueryService, QUERIES, type Execution } from '../../../core/prepared-query/prepared-query.service';
import { healthJson } from '../health/health.json';
import { protectionHeaders } from '../health/health.service';
import { serviceOf } from '../../../core/prepared-query/definition';
import { isToldOfHidden } from '../../../core/calls/read-access';
import { tenantJson } from '../../tenant-json';
import { enforceRead, oneQuery, queryList, visibleJson } from './prepared-query.json';

const EXECUTE = /\/execute$/;
const EXPLAIN = /\/explain$/;

@Controller()
export class PreparedQueryController {
  constructor(
    private readonly queries: PreparedQueryService,
    private readonly reads: Reads,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/query')
  list(call: Call): Answering | Promise<Answering> {
    return this.read(call, (tables, grant) => queryList(tables, grant, call.hasTenants));
  }

  @Serves('POST /v1/query')
  async create(call: Call): Promise<Reply> {
    return json({ ID: await this.queries.create(await this.definition(call), call.caller, call.hasTenants) });
  }

  /** A query, or what it finds (`<id or name>/execute`), or what a name leads to (`/explain`). */
  @Serves('GET /v1/query/{id}', 'GET /v1/query/{name}/execute', 'GET /v1/query/{name}/explain')
  get(call: Call): Answering | Promise<Answering> {
    const { tail } = call;
    if (EXECUTE.test(tail)) {
      const execution = executionOf(call);
      return this.reads.once(call, (isStale) => this.execute(tail.replace(EXECUTE, ''), execution, isStale, call));
    }
    if (EXPLAIN.test(tail)) {
      limitOf(call);
      return this.reads.once(call, (isStale) => this.explain(tail.replace(EXPLAIN, ''), isStale, call));
    }
    return this.read(call, (tables, grant) => oneQuery(tables, tail, grant, call.hasTenants));
  }

  @Serves('PUT /v1/query/{id}')
  async update(call: Call): Promise<Reply> {
    readOnly(call);
    await this.queries.update({ ...(await this.definition(call)), ID: call.tail }, call.caller, call.hasTenants);
    return empty(200);
  }

  @Serves('DELETE /v1/query/{id}')
  async delete(call: Call): Promise<Reply> {
    readOnly(call);
    await this.queries.delete(call.tail, call.caller, givenIndex(call));
    return empty(200);
  }

  /** Unlike for other routes, Consul answers OPTIONS with an empty object. */
  @Serves('OPTIONS /v1/query/{id}')
  allow(call: Call): Reply {
    return json({}, ['Allow', isRun(call) ? 'OPTIONS,GET' : 'OPTIONS,GET,PUT,DELETE']);
  }

  private async explain(idOrName: string, isStale: boolean, call: Call): Promise<Once | Forward> {
    const found = await this.queries.find(call, idOrName, isStale);
    if (found instanceof Forward) return found;
    const grant = await call.caller.grant();
    if (!found) throw notFound('Query not found');
    enforceRead(grant, found.query);
    return { index: found.index, value: { Query: visibleJson(found, grant, call.hasTenants) } };
  }

  private async execute(idOrName: string, execution: Execution, isStale: boolean, call: Call): Promise<Once | Forward> {
    const executed = await this.queries.run(idOrName, execution, isStale, call);
    if (executed instanceof Forward) return executed;
    if (!executed) throw notFound('Query not found');
    const { index, query, instances, datacenter, peer, failovers } = executed;
    const nodes = instances.map((row) => healthJson(row, call.hasTenants));
    const translates = this.options.translatesWanAddresses && datacenter !== this.options.datacenter;
    call.agentHeaders = [CONDITIONS, this.queries.conditionsOf(executed)];
    const isOfAgent = call.asksForConditions(this.options.nodeName);
    return {
      index,
      headers: [...(protectionHeaders(instances) ?? []), ...(isOfAgent ? call.agentHeaders : [])],
      isFiltered: executed.isFiltered && isToldOfHidden(await call.caller.grant()),
      value: {
        Service: query.Service.Service,
        ...tenantJson(tenantOf(instances[0]?.service.service ?? serviceOf(query.Service) ?? NO_NAME), call.hasTenants),
        Nodes: translates ? nodes.map(withWanAddresses) : nodes,
        DNS: query.DNS,
        Datacenter: datacenter,
        PeerName: peer,
        Failovers: failovers,
      },
    };
  }

  private async definition(call: Call): Promise<PreparedQuery> {
    const body = await call.body();
    const {
      CreateIndex: _created,
      ModifyIndex: _modified,
      ...query
    } = body.length === 0 && call.method === 'PUT' ? preparedQuery.zero : decodeBytes(call, body, preparedQuery, true);
    return query;
  }

  private read(call: Call, evaluate: ReadSpec['evaluate']): Answering | Promise<Answering> {
    return this.reads.serve(call, { topics: QUERIES, access: FILTERED, family: 'discovery', evaluate });
  }
}

const isRun = ({ tail }: Call): boolean => EXECUTE.test(tail) || EXPLAIN.test(tail);

function readOnly(call: Call): void {
  if (isRun(call)) throw new HttpError(405, `method ${call.method} not allowed`, { headers: ['Allow', 'GET'] });
}

function executionOf(call: Call): Execution {
  const limit = limitOf(call);
  const given = call.query.get('connect');
  const connect = given === '' ? false : parseGoBool(given);
  if (connect === undefined) {
    const reason = `strconv.ParseBool: parsing ${quoteGo(given)}: invalid syntax`;
    throw serverError(`Error parsing 'connect' value: ${reason}`);
  }
  return { limit, connect, near: call.query.get('near'), clientAddress: call.remoteAddress, agentNode: call.agentNode };
}

function limitOf(call: Call): number {
  const given = call.query.get('limit');
  if (given === '' || /^[+-]?\d+$/.test(given)) return Number(given);
  throw serverError(`Bad limit: strconv.Atoi: parsing ${quoteGo(given)}: invalid syntax`);
}
