import { Controller, Inject } from '@nestjs/common';
import { parseGoBool, preparedQuery, quoteGo, type PreparedQuery } from '@tribune/http-api';
import { Forward } from '@tribune/pipeline';
import { CONDITIONS } from '@tribune/pipeline/forwarding';
import { HttpError, serverError } from '@tribune/platform/http-error';
import { FILTERED } from '../../answers/read-access';
import { Reads, type Once, type ReadSpec } from '../../answers/reads';
import type { Call } from '../../call';
import { empty, json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS } from '../../../wiring/tokens';
import { givenIndex } from '../../given-index';
import { PreparedQueryService, QUERIES, type Execution } from '../../../core/prepared-query/prepared-query.service';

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
    return this.read(call, (tables, grant) => this.queries.list(tables, grant, call.hasTenants));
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
      return this.reads.once(call, (isStale) => this.execute(call, execution, isStale));
    }
    if (EXPLAIN.test(tail)) {
      limitOf(call);
      return this.reads.once(call, (isStale) =>
        this.queries.explain(tail.replace(EXPLAIN, ''), isStale, call, call.hasTenants),
      );
    }
    return this.read(call, (tables, grant) => this.queries.get(tables, tail, grant, call.hasTenants));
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

  private async execute(call: Call, execution: Execution, isStale: boolean): Promise<Once | Forward> {
    const once = await this.queries.execute(call.tail.replace(EXECUTE, ''), execution, isStale, call, call.hasTenants);
    if (once instanceof Forward) return once;
    call.agentHeaders = [CONDITIONS, once.conditions];
    const isOfAgent = call.agentNode !== this.options.nodeName;
    return isOfAgent ? { ...once, headers: [...(once.headers ?? []), ...call.agentHeaders] } : once;
  }

  private async definition(call: Call): Promise<PreparedQuery> {
    const body = await call.body(this.options.limits.bodyBytesMax);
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
