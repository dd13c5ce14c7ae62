import { Controller, Inject } from '@nestjs/common';
import { enforce, may, lackOf, toRead, toWrite, type Grant } from '@tribune/acl';
import {
  decideConnection,
  exactIntention,
  intentionById,
  listIntentions,
  locationProblem,
  matchIntentions,
  serviceIntentions,
  shownIntention,
  type Intention,
} from '@tribune/config-entry';
import {
  entriesIndex,
  ENTRY_TOPICS,
  ENTRY_WATCHES,
  externalIn,
  StoredEntries,
} from '@tribune/config-entry/stored-entries';
import { intentionRecord, intentionRequest, quoteGo } from '@tribune/http-api';
import { chain } from '@tribune/pipeline';
import { badRequest, HttpError, serverError } from '@tribune/platform/http-error';
import { isNameIn, malformedUuid, type ReadTables } from '@tribune/state-store';
import { localName, type Local, type StoredName } from '@tribune/tenancy';
import { MeshDefault } from '../../mesh-default';
import type { Content, Evaluated } from '../../answers/content';
import { FILTERED, needs, type ReadAccess } from '../../answers/read-access';
import { readOptions } from '../../read-options';
import { Reads, type ReadSpec } from '../../answers/reads';
import { connectDisabled } from '../connect/connect-disabled';
import { RowFilter } from '../../../core/queries/filter/row-filter';
import type { Call } from '../../call';
import { givenIndex } from '../../given-index';
import { json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import type { QueryRun } from '../../../core/queries/query-run';
import { OPTIONS } from '../../../wiring/tokens';
import { lacksForIntentions, readsIntention } from './intention-access';
import { checkedPair, matchedName, withLegacyNames, writtenPair } from './intention-names';
import { intentionJson, intentionRows } from './intention.json';
import { IntentionService } from './intention.service';

/** Which services may connect to which. */
@Controller()
export class IntentionController {
  constructor(
    private readonly intentions: IntentionService,
    private readonly reads: Reads,
    private readonly meshDefault: MeshDefault,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/connect/intentions')
  list(call: Call): Answering | Promise<Answering> {
    readOptions(call, 0);
    const filter = RowFilter.of(call.query.get('filter'), intentionRecord, call.hasTenants);
    const evaluate = (entries: StoredEntries, grant: Grant, tables: ReadTables): Answered => {
      const isListed = (name: StoredName): boolean => isNameIn(tables, call.tenant, name);
      const stored = listIntentions(entries.stored(serviceIntentions).filter(({ entry }) => isListed(entry.Name)));
      const all = stored.filter((one) => readsIntention(grant, one));
      const isFiltered = (): boolean => all.length < stored.length;
      const lacks = () => lacksForIntentions(grant, stored);
      const listed = (kept: readonly Intention[]): Content => ({
        kind: 'list',
        rows: kept,
        encode: intentionRows.encoder(call.hasTenants),
      });
      if (!filter) return { content: listed(all), isFiltered, lacks };
      const make = (run: QueryRun) => chain(filter.select(all, shownIntention, run), listed);
      return { content: { kind: 'deferred', make }, isFiltered, lacks };
    };
    return this.read(call, 'session', FILTERED, evaluate);
  }

  /** Intentions with ids are an old form. Consul still serves it. */
  @Serves('POST /v1/connect/intentions')
  async create(call: Call): Promise<Reply> {
    const intention = await this.withLocation(call, 'Failed to decode request body: ', serverError);
    await checkWrite(call, intention.DestinationName);
    return json({ ID: await this.intentions.create(intention, call.caller) });
  }

  @Serves('GET /v1/connect/intentions/match')
  match(call: Call): Answering | Promise<Answering> {
    readOptions(call, 0);
    const { query } = call;
    if (!query.has('by')) throw serverError("required query parameter 'by' not set");
    const by = query.get('by');
    if (by !== 'source' && by !== 'destination')
      throw serverError("'by' parameter must be one of 'source' or 'destination'");
    if (!query.has('name')) throw serverError("required query parameter 'name' not set");
    const names = [...new Set(query.all('name'))].map((given) => [given, matchedName(call, given)] as const);
    const make = async (entries: StoredEntries, run: QueryRun): Promise<Content> => {
      const all = entries.stored(serviceIntentions);
      const found: (readonly [string, readonly unknown[] | null])[] = [];
      await run.each(names, ([given, name]) => {
        const matching = matchIntentions(all, by, name, externalIn(entries));
        found.push([given, matching.length === 0 ? null : matching.map((row) => intentionJson(row, call.hasTenants))]);
      });
      return { kind: 'members', members: Object.fromEntries(found) };
    };
    const evaluate = (entries: StoredEntries, grant: Grant): Answered => {
      for (const [, name] of names) if (name !== '') enforce(grant, toRead.intention(name));
      return { content: { kind: 'deferred', make: (run) => make(entries, run) } };
    };
    return this.read(call, 'discovery', FILTERED, evaluate, { cacheable: true });
  }

  @Serves('GET /v1/connect/intentions/check')
  check(call: Call): Answering | Promise<Answering> {
    readOptions(call, 0);
    const { query } = call;
    const type = query.has('source-type') ? query.get('source-type') : 'consul';
    const pair = checkedPair(call, false);
    if (type !== 'consul') throw serverError(`unsupported SourceType: ${quoteGo(type)}`);
    const { variant, isAllowed } = this.meshDefault.for(call);
    const decide = (entries: StoredEntries): Answered => {
      const { isAllowed: Allowed } = decideConnection(entries.intentionsTo(pair.destination), pair, {
        ...externalIn(entries),
        isAllowedByDefault: isAllowed(),
      });
      return { content: { kind: 'json', value: { Allowed } } };
    };
    return this.read(call, 'plain', needs(toRead.service(pair.destination)), decide, {
      variant,
      isForServers: this.meshDefault.isUnknown,
    });
  }

  @Serves('GET /v1/connect/intentions/exact')
  getExact(call: Call): Answering | Promise<Answering> {
    readOptions(call, 0);
    const pair = checkedPair(call, true);
    return this.readOne(call, (entries) => exactIntention(entries.stored(serviceIntentions), pair));
  }

  @Serves('PUT /v1/connect/intentions/exact')
  async putExact(call: Call): Promise<Reply> {
    const { source, destination } = writtenPair(call);
    const intention = await this.body(call, 'Request decode failed: ', badRequest);
    const cas = givenIndex(call);
    // A failed condition would tell something about the intention.
    if (cas !== undefined) await checkWrite(call, destination);
    const named = { ...intention, ID: '', SourceName: source, DestinationName: destination };
    await this.intentions.put(named, call.caller, cas);
    return json(true);
  }

  @Serves('DELETE /v1/connect/intentions/exact')
  async deleteExact(call: Call): Promise<Reply> {
    const pair = writtenPair(call);
    await checkWrite(call, pair.destination);
    await this.intentions.delete(pair, call.caller, givenIndex(call));
    return json(true);
  }

  @Serves('GET /v1/connect/intentions/{id}')
  get(call: Call): Answering | Promise<Answering> {
    const id = call.tail;
    const malformed = malformedUuid(id);
    if (malformed !== undefined) throw badRequest(`failed intention lookup: index error: ${malformed}`);
    return this.readOne(call, (entries) => intentionById(entries.stored(serviceIntentions), id));
  }

  @Serves('PUT /v1/connect/intentions/{id}')
  async update(call: Call): Promise<Reply> {
    const intention = await this.withLocation(call, 'Request decode failed: ', badRequest);
    await this.intentions.update(call.tail, intention, call.caller);
    return json({ ID: call.tail });
  }

  @Serves('DELETE /v1/connect/intentions/{id}')
  async delete(call: Call): Promise<Reply> {
    await this.intentions.deleteById(call.tail, call.caller);
    return json(true);
  }

  private async withLocation(call: Call, prefix: string, error: typeof badRequest): Promise<Intention> {
    const intention = await this.body(call, prefix, error);
    const problem = locationProblem(intention, call.hasTenants);
    if (problem !== undefined) throw badRequest(problem);
    return withLegacyNames(call, intention);
  }

  private async body(call: Call, prefix: string, error: typeof badRequest): Promise<Local<Intention>> {
    const body = await call.body();
    return { ...decodeBytes(call, body, intentionRequest, true, prefix, error), CreatedAt: null, UpdatedAt: null };
  }

  private readOne(call: Call, find: (entries: StoredEntries) => Intention | undefined): Answering | Promise<Answering> {
    return this.read(call, 'plain', FILTERED, (entries, grant) => {
      const intention = find(entries);
      if (!intention) return { content: { kind: 'notFound', sentence: 'Intention not found' } };
      if (!readsIntention(grant, intention)) {
        grant.noteLacks?.([lackOf(toRead.intention(intention.DestinationName))]);
        throw new HttpError(403, 'Permission denied');
      }
      return { content: { kind: 'json', value: intentionJson(intention, call.hasTenants) } };
    });
  }

  private read(
    call: Call,
    family: ReadSpec['family'],
    access: ReadAccess,
    answer: (entries: StoredEntries, grant: Grant, tables: ReadTables) => Answered,
    spec: Partial<ReadSpec> = {},
  ): Answering | Promise<Answering> {
    if (!this.options.connect && this.options.server) throw connectDisabled();
    const isForServers = !this.options.connect || spec.isForServers;
    const evaluate = (tables: ReadTables, grant: Grant): Evaluated => ({
      index: entriesIndex(tables),
      watch: ENTRY_WATCHES,
      ...answer(new StoredEntries(tables), grant, tables),
    });
    return this.reads.serve(call, { topics: ENTRY_TOPICS, access, family, evaluate, ...spec, isForServers });
  }
}

/** Before the question whether there is such an intention. As in Consul, one for no service is refused also without ACLs. */
async function checkWrite({ caller }: Call, destination: StoredName): Promise<void> {
  const [grant, needed] = [await caller.grant(), toWrite.intention(destination)];
  if (localName(destination) !== '') {
    if (may(grant.authorizer, needed)) return;
    grant.noteLacks?.([lackOf(needed)]);
  }
  throw new HttpError(403, 'Permission denied');
}

type Answered = Pick<Evaluated, 'content' | 'isFiltered' | 'lacks'>;
