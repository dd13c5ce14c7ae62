import { Controller, Inject } from '@nestjs/common';
import {
  ACL_KINDS,
  authMethodNamed,
  ifOwnedBy,
  isOfMethod,
  isUuid,
  methodOfRule,
  ownedBy,
  ownerOf,
  ruleOf,
  toWrite,
  type BindingRule,
} from '@tribune/acl';
import { PrimaryDatacenter } from '@tribune/federation';
import { bindingRuleRecord, quoteGo } from '@tribune/http-api';
import type { Random } from '@tribune/platform';
import { badRequest, notFound, serverError } from '@tribune/platform/http-error';
import { entries, malformedUuid, type EntryRow, type ReadTables } from '@tribune/state-store';
import { DEFAULT_NAME, localName, qualify, unscoped, type Tenant } from '@tribune/tenancy';
import { filterProblem } from '../../../../core/queries/filter/filter';
import type { Call } from '../../../call';
import { givenIndex } from '../../../given-index';
import { json, type Answering, type Reply } from '../../../reply';
import { Serves } from '../../../route';
import { decodeBytes } from '../../../decode-body';
import { RANDOM } from '../../../../wiring/tokens';
import { AclReads, listed } from '../acl-reads';
import { AclWrites } from '../acl-writes';
import { missing, ownerIn } from '../owner';
import { ruleJson, Verifiers } from './auth-methods';
import { bindingProblem } from './bindings';
import { LoginService } from './login.service';

const KIND = ACL_KINDS.bindingRule;
const WATCH = [`entries/${KIND}`];

/** What a login gives to whom. */
@Controller()
export class BindingRuleController {
  constructor(
    private readonly reads: AclReads,
    private readonly writes: AclWrites,
    private readonly verifiers: Verifiers,
    private readonly logins: LoginService,
    private readonly primary: PrimaryDatacenter,
    @Inject(RANDOM) private readonly random: Random,
  ) {}

  /** All rules, or those of a method (`?authmethod=`). */
  @Serves('GET /v1/acl/binding-rules')
  list(call: Call): Promise<Answering> {
    const method = call.query.get('authmethod');
    return this.reads.serve(call, {
      evaluate: (tables, grant) => {
        const { rows: all, ...found } = listed(call, KIND, tables, grant);
        const rows = method === '' ? all : all.filter((row) => hasMethod(tables, ruleOf(row), method));
        return {
          ...found,
          watch: WATCH,
          content: { kind: 'json', value: rows.map((row) => ruleJson(row, call.hasTenants)) },
        };
      },
    });
  }

  @Serves('GET /v1/acl/binding-rule/{id}')
  read(call: Call): Promise<Answering> {
    this.reads.requireEnabled();
    this.primary.requireTokensHere();
    const id = call.requiredTail('Missing binding rule ID');
    return this.reads.serve(call, {
      evaluate: (tables) => {
        const row = withId(tables, call.tenant, id);
        if (!row) throw notFound(missing(call, 'binding rule'));
        return {
          index: entries(tables, KIND).index,
          watch: WATCH,
          content: { kind: 'json', value: ruleJson(row, call.hasTenants) },
        };
      },
    });
  }

  @Serves('PUT /v1/acl/binding-rule')
  @Serves('PUT /v1/acl/binding-rule/{id}')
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
    } = decodeBytes(call, body, bindingRuleRecord, true, 'BindingRule decoding failed: ');
    if (given.ID !== '' && given.ID !== call.tail) throw badRequest('BindingRule ID in URL and payload do not match');
    const tenant = ownerIn(call, { Partition, Namespace });
    await call.caller.require(toWrite.acl(tenant));
    const AuthMethod = localName(call.qualify(given.AuthMethod, tenant));
    const rule = await this.checked({ ...given, ID: call.tail, AuthMethod, ...ownedBy(tenant) });
    const ID = rule.ID || this.random.uuid();
    const plan = (tables: ReadTables) => {
      if (!authMethodNamed(tables, methodOfRule(rule))) throw unknownMethod(rule);
      return { kind: KIND, name: unscoped(ID.toLowerCase()), value: JSON.stringify({ ...rule, ID }) };
    };
    const toJson = (_tables: ReadTables, row: EntryRow) => ruleJson(row, call.hasTenants);
    return json(
      await this.writes.store(call.caller, {
        kind: KIND,
        tenant,
        cas: givenIndex(call),
        plan,
        related: [ACL_KINDS.authMethod],
        toJson,
      }),
    );
  }

  @Serves('DELETE /v1/acl/binding-rule/{id}')
  async delete(call: Call): Promise<Reply> {
    this.reads.requireEnabled();
    this.primary.requireTokensHere();
    const id = call.requiredTail('Missing binding rule ID');
    await this.writes.delete(call.caller, { kind: KIND, tenant: call.tenant, cas: givenIndex(call) }, (tables) => {
      const row = withId(tables, call.tenant, id);
      if (!row) throw notFound('Cannot find binding rule to delete');
      return row;
    });
    return json(true);
  }

  private async checked(given: BindingRule): Promise<BindingRule> {
    const rule = await this.withMethod(given);
    const method = await this.logins.methodRow(methodOfRule(rule));
    if (!method) throw unknownMethod(rule);
    const { variables } = await this.verifiers.of(method);
    const selector = rule.Selector === '' ? undefined : filterProblem(rule.Selector);
    if (selector !== undefined) throw serverError(`invalid Binding Rule: Selector is invalid: ${selector}`);
    if (rule.BindType === '') throw serverError('Invalid Binding Rule: no BindType is set');
    if (rule.BindName === '') throw serverError('Invalid Binding Rule: no BindName is set');
    if (rule.BindType !== 'templated-policy' && rule.BindVars)
      throw serverError('invalid Binding Rule: BindVars cannot be set when bind type is not templated-policy.');
    if (rule.BindType === 'node' && ownerOf(rule).namespace !== DEFAULT_NAME)
      throw serverError('Invalid Binding Rule: node identities exist only in the default namespace');
    const problem = bindingProblem(rule, variables);
    if (problem !== undefined) throw serverError(`Invalid Binding Rule: invalid BindName or BindVars: ${problem}`);
    return rule;
  }

  /** A rule stays with its method. */
  private async withMethod(rule: BindingRule): Promise<BindingRule> {
    if (rule.ID === '') {
      if (rule.AuthMethod === '') throw serverError('Invalid Binding Rule: no AuthMethod is set');
      return rule;
    }
    if (!isUuid(rule.ID)) throw serverError('Binding Rule ID invalid UUID');
    const row = ifOwnedBy(ownerOf(rule), await this.logins.row(KIND, unscoped(rule.ID.toLowerCase())));
    if (!row) throw serverError(`cannot find binding rule ${rule.ID}`);
    const { AuthMethod } = ruleOf(row);
    if (rule.AuthMethod !== '' && rule.AuthMethod !== AuthMethod)
      throw serverError('the AuthMethod field of an Binding Rule is immutable');
    return { ...rule, AuthMethod };
  }
}

const unknownMethod = ({ AuthMethod }: BindingRule): Error =>
  serverError(`cannot find auth method with name ${quoteGo(AuthMethod)}`);

function hasMethod(tables: ReadTables, rule: BindingRule, method: string): boolean {
  const name = qualify(ownerOf(rule), method);
  return isOfMethod(tables, methodOfRule(rule), authMethodNamed(tables, name)?.name ?? name);
}

function withId({ entries: all }: ReadTables, tenant: Tenant, id: string): EntryRow | undefined {
  const malformed = malformedUuid(id);
  if (malformed !== undefined) throw serverError(`failed acl binding rule lookup: ${malformed}`);
  return ifOwnedBy(tenant, all.get(KIND, unscoped(id.toLowerCase())));
}
