import { Controller, Inject } from '@nestjs/common';
import {
  ACL_KINDS,
  builtinPolicy,
  changedPolicy,
  ifOwnedBy,
  policyEntry,
  policyNamed,
  policyOf,
  policySummaryJson,
  policyWithId,
  shownPolicyJson,
} from '@tribune/acl';
import { givenPolicy } from '@tribune/http-api';
import type { Random } from '@tribune/platform';
import { badRequest, notFound, serverError } from '@tribune/platform/http-error';
import { entries, malformedUuid, type EntryRow, type ReadTables } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import { percentDecode } from '@tribune/platform/http';
import type { Call } from '../../call';
import { givenIndex } from '../../given-index';
import { json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import { RANDOM } from '../../../wiring/tokens';
import { AclReads, listed } from './acl-reads';
import { AclWrites } from './acl-writes';
import { byName } from './by-name';
import { missing, ownerIn } from './owner';

const KIND = ACL_KINDS.policy;
const WATCH = [`entries/${KIND}`];

@Controller()
export class PolicyController {
  constructor(
    private readonly reads: AclReads,
    private readonly writes: AclWrites,
    @Inject(RANDOM) private readonly random: Random,
  ) {}

  @Serves('GET /v1/acl/policies')
  list(call: Call): Promise<Answering> {
    return this.reads.serve(call, {
      evaluate: (tables, grant) => {
        const { rows, ...found } = listed(call, KIND, tables, grant);
        const value = byName(rows, (row) => policyOf(row).Name).map((row) => policySummaryJson(row, call.hasTenants));
        return { ...found, watch: WATCH, content: { kind: 'json', value } };
      },
    });
  }

  @Serves('GET /v1/acl/policy/{id}')
  read(call: Call): Promise<Answering> {
    this.reads.requireEnabled();
    const id = call.requiredTail('Missing policy ID');
    return this.answer(call, (tables) => withId(tables, call.tenant, id));
  }

  @Serves('GET /v1/acl/policy/name/{name}')
  readNamed(call: Call): Promise<Answering> {
    this.reads.requireEnabled();
    const given = call.requiredTail('Missing policy Name');
    // Consul's Go client escapes the name twice. No valid name has a percent sign.
    const name = percentDecode(given)?.text ?? given;
    return this.answer(call, (tables) => policyNamed(tables, name, call.tenant));
  }

  @Serves('PUT /v1/acl/policy')
  async create(call: Call): Promise<Reply> {
    const given = await this.given(call);
    if (given.ID !== '') throw badRequest('Cannot specify the ID when creating a new policy');
    return this.store(call, given);
  }

  @Serves('PUT /v1/acl/policy/{id}')
  async update(call: Call): Promise<Reply> {
    const given = await this.given(call);
    if (given.ID !== '' && given.ID !== call.tail) throw badRequest('Policy ID in URL and payload do not match');
    return this.store(call, { ...given, ID: call.tail });
  }

  @Serves('DELETE /v1/acl/policy/{id}')
  async delete(call: Call): Promise<Reply> {
    this.reads.requireEnabled();
    const id = call.requiredTail('Missing policy ID');
    await this.writes.delete(call.caller, { kind: KIND, tenant: call.tenant, cas: givenIndex(call) }, (tables) => {
      const row = withId(tables, call.tenant, id);
      if (!row) throw notFound('Cannot find policy to delete');
      const builtin = builtinPolicy(policyOf(row).ID);
      if (builtin) throw serverError(`Delete operation not permitted on the builtin ${builtin.Name} policy`);
      return row;
    });
    return json(true);
  }

  private answer(call: Call, find: (tables: ReadTables) => EntryRow | undefined): Promise<Answering> {
    return this.reads.serve(call, {
      evaluate: (tables) => {
        const { index, watch } = entries(tables, KIND);
        const row = find(tables);
        if (!row) throw notFound(missing(call, 'policy'));
        return { index, watch, content: { kind: 'json', value: shownPolicyJson(row, call.hasTenants) } };
      },
    });
  }

  private async given(call: Call): Promise<typeof givenPolicy.zero> {
    this.reads.requireEnabled();
    return decodeBytes(call, await call.body(), givenPolicy, true, 'Policy decoding failed: ');
  }

  private async store(call: Call, given: typeof givenPolicy.zero): Promise<Reply> {
    const newId = this.random.uuid();
    const tenant = ownerIn(call, given);
    const plan = (tables: ReadTables) => policyEntry(changedPolicy(tables, given, newId, tenant));
    return json(
      await this.writes.store(call.caller, {
        kind: KIND,
        tenant,
        cas: givenIndex(call),
        plan,
        related: [KIND],
        toJson: (_, row) => shownPolicyJson(row, call.hasTenants),
      }),
    );
  }
}

function withId(tables: ReadTables, tenant: Tenant, id: string): EntryRow | undefined {
  const malformed = malformedUuid(id);
  if (malformed !== undefined) throw serverError(`failed acl policy lookup: ${malformed}`);
  return ifOwnedBy(tenant, policyWithId(tables, id));
}
