import { Controller, Inject } from '@nestjs/common';
import { kindNamed, scopeProblem, serviceDefaults, type Kind } from '@tribune/config-entry';
import { ENTRY_TOPICS } from '@tribune/config-entry/stored-entries';
import { passedBy } from '@tribune/pipeline/forwarding';
import { asksForPast, asksForRestore } from '@tribune/http-api';
import { Query } from '@tribune/platform/http';
import { badRequest, HttpError, notFound, serverError } from '@tribune/platform/http-error';
import { inDefaultTenant, type StoredName } from '@tribune/tenancy';
import { FILTERED } from '../../answers/read-access';
import { readOptions } from '../../read-options';
import { Reads } from '../../answers/reads';
import { RowFilter } from '../../../core/queries/filter/row-filter';
import type { Call } from '../../call';
import { json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeObject } from '../../decode-body';
import { parseUint64 } from '../../exact-number';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS } from '../../../wiring/tokens';
import { ConfigEntryService, entryIn, requireKind, type ConfigEntryCondition } from './config-entry.service';
import { PastEntries } from './past-entries';

@Controller()
export class ConfigEntryController {
  constructor(
    private readonly entries: ConfigEntryService,
    private readonly reads: Reads,
    private readonly past: PastEntries,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('PUT /v1/config')
  async set(call: Call): Promise<Reply> {
    const body = await call.body();
    const given = decodeObject(body, 'Request decoding failed: ');
    if ((given as { readonly Kind?: unknown }).Kind === 'exported-services') this.checkExporter(call);
    const tenant = call.hasTenants ? call.tenant : undefined;
    // As in Consul, an invalid entry is reported before an invalid index.
    if (/\D/.test(call.query.get('cas'))) entryIn(given, tenant);
    return json(await this.entries.set(given, conditionOf(call), call.caller, tenant));
  }

  /** This is the primary datacenter. A secondary one exports nothing, so whoever asks it must mean this one. */
  private checkExporter(call: Call): void {
    const { datacenter } = this.options;
    const named = Query.parse(call.url.split('?')[1] ?? '')?.get('dc') ?? '';
    if (named !== '' && named !== datacenter)
      throw serverError('exported-services writes must not target secondary datacenters.');
    if (named === '' && passedBy(call, datacenter).length > 0)
      throw serverError(
        'exported-services writes in secondary datacenters must target the primary datacenter explicitly.',
      );
  }

  /** One entry (`<kind>/<name>`), or all of a kind. */
  @Serves('GET /v1/config/{kind}', 'GET /v1/config/{kind}/{name}')
  get(call: Call): Answering | Promise<Answering> {
    readOptions(call, 0);
    if (call.tail !== '' && !call.tail.startsWith('/')) requireKind(call.tail.split('/', 1)[0]!);
    const [kind, name] = partsOf(call);
    if (asksForPast(call.query)) {
      if (name === undefined) throw badRequest('The past is known of one entry at a time: add its name');
      return this.past.read(call, { kind, name });
    }
    if (name !== undefined)
      return this.reads.serve(call, {
        topics: ENTRY_TOPICS,
        access: FILTERED,
        family: 'session',
        evaluate: (tables, grant) => this.entries.get(tables, kind, name, grant, call.hasTenants),
      });
    return this.reads.serve(call, {
      topics: ENTRY_TOPICS,
      access: FILTERED,
      family: 'session',
      evaluate: (tables, grant) =>
        this.entries.list(tables, { kind, tenant: call.tenant }, filterOf(call, kind), grant, call.hasTenants),
    });
  }

  /** Consul has no such method: entries are written to `/v1/config`. */
  @Serves('PUT /v1/config/{kind}/{name}')
  async restore(call: Call): Promise<Reply> {
    const [kind, name] = partsOf(call);
    if (!asksForRestore(call.query) || name === undefined) throw new HttpError(405, 'method PUT not allowed');
    return json(await this.past.restore(call, { kind, name }, conditionOf(call)));
  }

  @Serves('DELETE /v1/config/{kind}/{name}')
  async delete(call: Call): Promise<Reply> {
    const [kind, name] = partsOf(call);
    if (name === undefined) throw notFound('Must provide both a kind and name to delete');
    const known = kindNamed(kind);
    if (!known) throw badRequest(`invalid config entry kind: ${kind}`);
    const condition = conditionOf(call);
    const isDone = await this.entries.delete(known, name, condition, call.caller);
    return json(condition.cas === undefined ? {} : isDone);
  }
}

/** The name may contain slashes. It is returned as it is stored. */
function partsOf(call: Call): readonly [kind: string, name: StoredName | undefined] {
  const { tail } = call;
  const slash = tail.indexOf('/');
  if (slash < 0) return [tail, undefined];
  const kind = tail.slice(0, slash);
  return [kind, storedName(call, kindNamed(kind), tail.slice(slash + 1))];
}

function storedName(call: Call, kind: Kind | undefined, name: string): StoredName {
  if (!call.hasTenants || !kind) return inDefaultTenant(name);
  const problem = scopeProblem(kind, call.tenant);
  if (problem !== undefined) throw badRequest(problem);
  return kind.scope ? call.qualifyNode(name) : call.qualify(name);
}

function conditionOf({ query }: Call): ConfigEntryCondition {
  const cas = query.get('cas');
  return cas === '' ? {} : { cas: parseUint64(cas) };
}

function filterOf({ query, hasTenants }: Call, kind: string): RowFilter | undefined {
  const text = query.get('filter');
  if (text !== '' && kind !== 'service-defaults')
    throw serverError(`filtering not supported for config entry kind=${kind}`);
  return RowFilter.of(text, serviceDefaults.type, hasTenants);
}
