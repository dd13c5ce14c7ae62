import { Controller, Inject } from '@nestjs/common';
import {
  ACL_KINDS,
  expandedToken,
  flatExpandedToken,
  forbidden,
  may,
  ownerOf,
  secretName,
  tenantOfEntry,
  tokenJson,
  tokenOf,
  tokenWithSecret,
  toWrite,
  type Grant,
} from '@tribune/acl';
import { PrimaryDatacenter } from '@tribune/federation';
import { encodeJson, givenToken, writeIndented } from '@tribune/http-api';
import { NAMESPACE } from '@tribune/model';
import { chain } from '@tribune/pipeline';
import type { Clock } from '@tribune/platform';
import { badRequest, HttpError, serverError } from '@tribune/platform/http-error';
import { latestEntryIndex, type EntryRow, type ReadTables } from '@tribune/state-store';
import { isDefaultTenant } from '@tribune/tenancy';
import type { Content, Evaluated } from '../../answers/content';
import { PUBLIC } from '../../../core/calls/read-access';
import type { Call } from '../../call';
import { givenIndex } from '../../given-index';
import { json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { CLOCK, OPTIONS } from '../../../wiring/tokens';
import { AclReads, listed } from './acl-reads';
import { AskedUses } from './asked-uses';
import { ownerIn } from './owner';
import { tokenFilter } from './token-filter';
import { TokenService } from './token.service';

const KIND = ACL_KINDS.token;
/** Answers contain the names of policies and roles, and the defaults of namespaces. */
const SHOWN_KINDS = [KIND, ACL_KINDS.policy, ACL_KINDS.role, NAMESPACE];
const WATCH = SHOWN_KINDS.map((kind) => `entries/${kind}`);
const CLONE = /\/clone$/;
const UNKNOWN = /ACL not found$/;

@Controller()
export class TokenController {
  constructor(
    private readonly reads: AclReads,
    private readonly tokens: TokenService,
    private readonly primary: PrimaryDatacenter,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  @Serves('GET /v1/acl/tokens')
  list(call: Call): Promise<Answering> {
    if (!this.primary.hasTokensHere) return this.primary.answer(call);
    const uses = AskedUses.of(call.query, this.clock.wallMs());
    return this.reads.serve(call, {
      evaluate: (tables, grant) => {
        const { isSelected, candidates } = tokenFilter(call.query, tables);
        const { rows, isFiltered, lacks } = listed(call, KIND, tables, grant, candidates);
        const toJson = (row: EntryRow) => ({
          ...tokenJson(tables, row, seesSecret(grant, row), call.hasTenants),
          ...uses?.membersOf(tables, row),
        });
        const isListed = (row: EntryRow) =>
          isSelected(row) && !this.tokens.isExpired(row) && (uses?.isSelected(tables, row) ?? true);
        return { ...followed(tables, uses), isFiltered, lacks, content: listOf(rows, isListed, toJson) };
      },
      variant: uses?.variant,
    });
  }

  /** The token of the request. `?expanded` is not Consul's: client agents learn in this way what a token may do. Those that know tenants add `?tenants`. */
  @Serves('GET /v1/acl/token/self')
  async self(call: Call): Promise<Answering> {
    const { token } = call.caller;
    const isExpanded = call.query.has('expanded');
    const expand = call.query.has('tenants') ? expandedToken : withoutTenants;
    const unknown = (): HttpError => new HttpError(403, 'token does not exist: ACL not found');
    const evaluate = (tables: ReadTables): Evaluated => {
      const row = tokenWithSecret(tables, token);
      if (!row) throw unknown();
      const own = tokenJson(tables, row, true, call.hasTenants);
      return answered(tables, isExpanded ? { ...own, ...this.expanded(tables, row, call.hasTenants, expand) } : own);
    };
    try {
      return await this.reads.serve(call, { evaluate, access: PUBLIC, variant: secretName(token) });
    } catch (error) {
      if (!(error instanceof HttpError && UNKNOWN.test(error.message))) throw error;
      throw new HttpError(403, unknown().message, error.detail);
    }
  }

  /** A token by its accessor. `?expanded`: with everything that gives it its rights. */
  @Serves('GET /v1/acl/token/{accessor}')
  read(call: Call): Promise<Answering> {
    this.reads.requireEnabled();
    if (!this.primary.hasTokensHere) return this.primary.answer(call);
    const accessor = call.requiredTail('Missing token AccessorID');
    const isExpanded = call.query.has('expanded');
    const uses = AskedUses.of(call.query, this.clock.wallMs());
    return this.reads.serve(call, {
      evaluate: (tables, grant) => {
        const row = this.tokens.find(tables, call, accessor);
        const token = {
          ...tokenJson(tables, row, seesSecret(grant, row), call.hasTenants),
          ...uses?.membersOf(tables, row),
        };
        return answered(
          tables,
          isExpanded ? { ...token, ...this.expanded(tables, row, call.hasTenants) } : token,
          uses,
        );
      },
    });
  }

  @Serves('PUT /v1/acl/token')
  async create(call: Call): Promise<Reply> {
    const { body, given } = await this.given(call);
    if (this.isWrittenElsewhere(given.Local)) return this.primary.answer(call, body);
    return json(await this.tokens.create(call, ownerIn(call, given), given));
  }

  /** Changes a token, or makes another one with the same privileges (`<accessor>/clone`). */
  @Serves('PUT /v1/acl/token/{accessor}', 'PUT /v1/acl/token/{accessor}/clone')
  async update(call: Call): Promise<Reply> {
    const { body, given } = await this.given(call);
    const { tail } = call;
    if (CLONE.test(tail)) {
      const accessor = tail.replace(CLONE, '');
      if (await this.tokens.isElsewhere(accessor)) return this.primary.answer(call, body);
      return json(await this.tokens.clone(call, ownerIn(call, given), accessor, given.Description));
    }
    if (given.AccessorID !== '' && given.AccessorID !== tail)
      throw badRequest('Token Accessor ID in URL and payload do not match');
    if (this.isWrittenElsewhere(given.Local)) return this.primary.answer(call, body);
    const tenant = ownerIn(call, given);
    return json(
      await (tail === '' ? this.tokens.create(call, tenant, given) : this.tokens.update(call, tenant, tail, given)),
    );
  }

  @Serves('DELETE /v1/acl/token/{accessor}')
  async delete(call: Call): Promise<Reply> {
    this.reads.requireEnabled();
    const accessor = call.requiredTail('Missing token AccessorID');
    if (await this.tokens.isElsewhere(accessor)) return this.primary.answer(call);
    await this.tokens.delete(call.caller, call.tenant, accessor, givenIndex(call));
    return json(true);
  }

  private async given(call: Call): Promise<{ readonly body: Buffer; readonly given: typeof givenToken.zero }> {
    this.reads.requireEnabled();
    const body = await call.body();
    return { body, given: decodeBytes(call, body, givenToken, true, 'Token decoding failed: ') };
  }

  /** Global tokens are written by the primary datacenter. */
  private isWrittenElsewhere(isLocal: boolean): boolean {
    if (isLocal && !this.primary.hasTokensHere) throw serverError('Local tokens are disabled');
    return !isLocal && !this.primary.isHere;
  }

  private expanded(
    tables: ReadTables,
    row: EntryRow,
    hasTenants: boolean,
    expand = expandedToken,
  ): Readonly<Record<string, unknown>> {
    return {
      ...expand(tables, tokenOf(row), hasTenants),
      AgentACLDefaultPolicy: this.reads.access.defaultPolicy,
      AgentACLDownPolicy: this.options.downPolicy,
      ResolvedByAgent: this.options.nodeName,
    };
  }
}

const seesSecret = ({ authorizer }: Grant, row: EntryRow): boolean => may(authorizer, toWrite.acl(tenantOfEntry(row)));

/** An agent that does not know tenants would take the rules of another tenant's token for rules of the default tenant. */
const withoutTenants: typeof expandedToken = (tables, token, hasTenants) => {
  if (isDefaultTenant(ownerOf(token))) return flatExpandedToken(tables, token, hasTenants);
  throw forbidden('a token of another namespace or partition needs an agent that supports tenancy (?tenants)');
};

const answered = (tables: ReadTables, value: unknown, uses?: AskedUses): Evaluated => ({
  ...followed(tables, uses),
  content: { kind: 'json', value },
});

/** What an answer depends on. */
const followed = (tables: ReadTables, uses: AskedUses | undefined): Pick<Evaluated, 'index' | 'watch'> => ({
  index: Math.max(latestEntryIndex(tables, SHOWN_KINDS), uses?.indexOf(tables) ?? 0),
  watch: uses ? [...WATCH, ...uses.watch] : WATCH,
});

/** Filtered and encoded in time slices: logins can create very many tokens. */
function listOf(
  rows: readonly EntryRow[],
  isListed: (row: EntryRow) => boolean,
  toJson: (row: EntryRow) => unknown,
): Content {
  const encode = (row: EntryRow, isIndented: boolean): string =>
    isIndented ? writeIndented(toJson(row), '\n    ') : encodeJson(toJson(row));
  return {
    kind: 'deferred',
    make: (run) => {
      const listed: EntryRow[] = [];
      const filtered = run.each(rows, (row) => {
        if (isListed(row)) listed.push(row);
      });
      return chain(filtered, () => ({ kind: 'list', rows: listed, encode }) as const);
    },
  };
}
