import { Controller } from '@nestjs/common';
import {
  ACL_KINDS,
  authMethodNamed,
  enforceMethodAddresses,
  METHOD_TYPES,
  methodOf,
  ownedBy,
  toWrite,
  type AuthMethod,
} from '@tribune/acl';
import { PrimaryDatacenter } from '@tribune/federation';
import { authMethodRecord, formatGoDuration, quoteGo } from '@tribune/http-api';
import type { Caller } from '@tribune/pipeline';
import { messageOf } from '@tribune/platform';
import { badRequest, notFound, serverError } from '@tribune/platform/http-error';
import { entries, type EntryRow, type ReadTables } from '@tribune/state-store';
import { localName, type StoredName } from '@tribune/tenancy';
import type { Call } from '../../../call';
import { givenIndex } from '../../../given-index';
import { json, type Answering, type Reply } from '../../../reply';
import { Serves } from '../../../route';
import { decodeBytes } from '../../../decode-body';
import { AclReads, listed } from '../acl-reads';
import { AclWrites } from '../acl-writes';
import { missing, ownerIn } from '../owner';
import { methodJson, methodSummaryJson, Verifiers } from './auth-methods';
import type { Verifier } from './identity';
import { formatProblem } from './token-name';
import { namespaceProblem } from './token-namespace';
import { LoginService } from './login.service';

const KIND = ACL_KINDS.authMethod;
const WATCH = [`entries/${KIND}`];
const NAME = /^[A-Za-z0-9_-]{1,128}$/;
const NAME_FORMAT = '${auth_method_type}-${auth_method_name}';
const TTL_MIN_NS = 60e9;
const TTL_MAX_NS = 24 * 3600e9;

const invalid = (problem: string): Error => serverError(`Invalid Auth Method: ${problem}`);

/** Systems outside of the cluster that can prove who somebody is. */
@Controller()
export class AuthMethodController {
  constructor(
    private readonly reads: AclReads,
    private readonly writes: AclWrites,
    private readonly verifiers: Verifiers,
    private readonly logins: LoginService,
    private readonly primary: PrimaryDatacenter,
  ) {}

  @Serves('GET /v1/acl/auth-methods')
  list(call: Call): Promise<Answering> {
    return this.reads.serve(call, {
      evaluate: (tables, grant) => {
        const { rows, ...found } = listed(call, KIND, tables, grant);
        return {
          ...found,
          watch: WATCH,
          content: { kind: 'json', value: rows.map((row) => methodSummaryJson(row, call.hasTenants)) },
        };
      },
    });
  }

  @Serves('GET /v1/acl/auth-method/{name}')
  read(call: Call): Promise<Answering> {
    this.reads.requireEnabled();
    this.primary.requireTokensHere();
    const name = call.qualify(call.requiredTail('Missing auth method name'));
    return this.reads.serve(call, {
      evaluate: (tables) => {
        const row = authMethodNamed(tables, name);
        if (!row) throw notFound(missing(call, 'auth method'));
        return {
          index: entries(tables, KIND).index,
          watch: WATCH,
          content: { kind: 'json', value: methodJson(row, call.hasTenants) },
        };
      },
    });
  }

  @Serves('PUT /v1/acl/auth-method')
  @Serves('PUT /v1/acl/auth-method/{name}')
  async store(call: Call): Promise<Reply> {
    this.reads.requireEnabled();
    this.primary.requireTokensHere();
    const body = await call.body();
    const {
      CreateIndex: _c,
      ModifyIndex: _m,
      Partition,
      Namespace,
      ...given
    } = decodeBytes(call, body, authMethodRecord, true, 'AuthMethod decoding failed: ');
    if (call.tail !== '' && given.Name !== '' && given.Name !== call.tail)
      throw badRequest('AuthMethod Name in URL and payload do not match');
    const tenant = ownerIn(call, { Partition, Namespace });
    await call.caller.require(toWrite.acl(tenant));
    const NamespaceRules = given.NamespaceRules?.length ? given.NamespaceRules : undefined;
    const method = { ...given, Name: given.Name || call.tail, NamespaceRules, ...ownedBy(tenant) } as AuthMethod;
    const name = call.qualify(method.Name, tenant);
    const complete = await this.checked(method, name, call);
    await this.forgetFormer(call.caller, name);
    const plan = (tables: ReadTables) => {
      const stored = authMethodNamed(tables, name);
      const { Type } = completed(method, stored);
      return { kind: KIND, name: stored?.name ?? name, value: JSON.stringify({ ...complete, Type }) };
    };
    const toJson = (_tables: ReadTables, row: EntryRow) => methodJson(row, call.hasTenants);
    return json(
      await this.writes.store(call.caller, {
        kind: KIND,
        tenant,
        cas: givenIndex(call),
        plan,
        related: [KIND],
        toJson,
      }),
    );
  }

  /** With the tokens that it has created, and its binding rules. */
  @Serves('DELETE /v1/acl/auth-method/{name}')
  async delete(call: Call): Promise<Reply> {
    this.reads.requireEnabled();
    this.primary.requireTokensHere();
    const name = call.qualify(call.requiredTail('Missing auth method name'));
    let stored = name;
    await this.writes.delete(call.caller, { kind: KIND, tenant: call.tenant, cas: givenIndex(call) }, (tables) => {
      const row = authMethodNamed(tables, name);
      if (!row) throw notFound('Cannot find auth method to delete');
      stored = row.name;
      return row;
    });
    await this.logins.forgetMethod(call.caller, stored);
    return json(true);
  }

  /** If a server stopped while it deleted a method of the same name, tokens and rules of that one are left. */
  private async forgetFormer(caller: Caller, name: StoredName): Promise<void> {
    if (await this.logins.methodRow(name)) return;
    if (!(await this.logins.forgetMethod(caller, name)))
      throw serverError(
        `the tokens of a former auth method ${quoteGo(localName(name))} could not be removed, try again`,
      );
  }

  /** Other systems are asked before anything is stored, so that a wrong address is noticed now. */
  private async checked(given: AuthMethod, name: StoredName, { caller, hasTenants }: Call): Promise<AuthMethod> {
    if (given.Name === '') throw invalid('no Name is set');
    if (!NAME.test(given.Name)) throw invalid("invalid Name. Only alphanumeric characters, '-' and '_' are allowed");
    const stored = await this.logins.methodRow(name);
    const method = completed(given, stored);
    enforceMethodAddresses(await caller.grant(), method, stored && methodOf(stored));
    if (!METHOD_TYPES.some((type) => type === method.Type))
      throw invalid(`Type should be one of: [${METHOD_TYPES.join(' ')}]`);
    checkTtl(method.MaxTokenTTL);
    if (!['', 'local', 'global'].includes(method.TokenLocality))
      throw invalid("TokenLocality should be one of 'local' or 'global'");
    if (method.TokenLocality === 'global' && !this.primary.isHere)
      throw invalid("TokenLocality 'global' can only be used in the primary datacenter");
    const { variables } = await this.verifierOf(method, hasTenants).catch((error: unknown) => {
      throw invalid(messageOf(error));
    });
    const problem = formatProblem(method, variables);
    if (problem !== undefined) throw serverError(problem);
    return method;
  }

  private async verifierOf(method: AuthMethod, hasTenants: boolean): Promise<Verifier> {
    const verifier = await this.verifiers.create(method, hasTenants);
    const problem = namespaceProblem(method, verifier.variables);
    if (problem !== undefined) throw new Error(problem);
    return verifier;
  }
}

function completed(given: AuthMethod, stored: EntryRow | undefined): AuthMethod {
  const before = stored && methodOf(stored);
  const Type = given.Type || (before?.Type ?? '');
  if (before && before.Type !== Type) throw serverError('the Type field of an Auth Method is immutable');
  return { ...given, Type, TokenNameFormat: given.TokenNameFormat.trim() || NAME_FORMAT };
}

function checkTtl(ns: number): void {
  if (ns === 0) return;
  const shown = `MaxTokenTTL ${formatGoDuration(ns)} cannot be`;
  if (ns > TTL_MAX_NS) throw serverError(`${shown} more than ${formatGoDuration(TTL_MAX_NS)}`);
  if (ns < TTL_MIN_NS) throw serverError(`${shown} less than ${formatGoDuration(TTL_MIN_NS)}`);
}
