import { Controller, Inject } from '@nestjs/common';
import { ACL_KINDS, changedRole, ifOwnedBy, roleEntry, roleJson, roleNamed, roleOf, roleWithId } from '@tribune/acl';
import { givenRole } from '@tribune/http-api';
import type { Random } from '@tribune/platform';
import { badRequest, notFound, serverError } from '@tribune/platform/http-error';
import { latestEntryIndex, malformedUuid, type EntryRow, type ReadTables } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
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

const KIND = ACL_KINDS.role;
/** Answers contain the names of policies. */
const SHOWN_KINDS = [KIND, ACL_KINDS.policy];
const WATCH = SHOWN_KINDS.map((kind) => `entries/${kind}`);

@Controller()
export class RoleController {
  constructor(
    private readonly reads: AclReads,
    private readonly writes: AclWrites,
    @Inject(RANDOM) private readonly random: Random,
  ) {}

  /** All roles, or those with a policy (`?policy=<id>`). */
  @Serves('GET /v1/acl/roles')
  list(call: Call): Promise<Answering> {
    const policy = call.query.get('policy').toLowerCase();
    return this.reads.serve(call, {
      evaluate: (tables, grant) => {
        if (policy !== '') checkId(policy);
        const { rows: all, isFiltered, lacks } = listed(call, KIND, tables, grant);
        const rows = policy === '' ? all : all.filter((row) => hasPolicy(row, policy));
        const roles = byName(rows, (row) => roleOf(row).Name).map((row) => roleJson(tables, row, call.hasTenants));
        const index = latestEntryIndex(tables, SHOWN_KINDS);
        return { index, isFiltered, lacks, watch: WATCH, content: { kind: 'json', value: roles } };
      },
    });
  }

  @Serves('GET /v1/acl/role/{id}')
  read(call: Call): Promise<Answering> {
    this.reads.requireEnabled();
    const id = call.requiredTail('Missing role ID');
    return this.answer(call, (tables) => withId(tables, call.tenant, id));
  }

  @Serves('GET /v1/acl/role/name/{name}')
  readNamed(call: Call): Promise<Answering> {
    this.reads.requireEnabled();
    const name = call.requiredTail('Missing role Name');
    return this.answer(call, (tables) => roleNamed(tables, name, call.tenant));
  }

  @Serves('PUT /v1/acl/role')
  @Serves('PUT /v1/acl/role/{id}')
  async store(call: Call): Promise<Reply> {
    this.reads.requireEnabled();
    const given = decodeBytes(call, await call.body(), givenRole, true, 'Role decoding failed: ');
    if (given.ID !== '' && given.ID !== call.tail) throw badRequest('Role ID in URL and payload do not match');
    const newId = this.random.uuid();
    const tenant = ownerIn(call, given);
    const plan = (tables: ReadTables) => roleEntry(changedRole(tables, { ...given, ID: call.tail }, newId, tenant));
    const related = [KIND, ACL_KINDS.policy];
    return json(
      await this.writes.store(call.caller, {
        kind: KIND,
        tenant,
        cas: givenIndex(call),
        plan,
        related,
        toJson: (tables, row) => roleJson(tables, row, call.hasTenants),
      }),
    );
  }

  @Serves('DELETE /v1/acl/role/{id}')
  async delete(call: Call): Promise<Reply> {
    this.reads.requireEnabled();
    const id = call.requiredTail('Missing role ID');
    await this.writes.delete(call.caller, { kind: KIND, tenant: call.tenant, cas: givenIndex(call) }, (tables) => {
      const row = withId(tables, call.tenant, id);
      if (!row) throw notFound('Cannot find role to delete');
      return row;
    });
    return json(true);
  }

  private answer(call: Call, find: (tables: ReadTables) => EntryRow | undefined): Promise<Answering> {
    return this.reads.serve(call, {
      evaluate: (tables) => {
        const row = find(tables);
        if (!row) throw notFound(missing(call, 'role'));
        const index = latestEntryIndex(tables, SHOWN_KINDS);
        return { index, watch: WATCH, content: { kind: 'json', value: roleJson(tables, row, call.hasTenants) } };
      },
    });
  }
}

const hasPolicy = (row: EntryRow, id: string): boolean =>
  !!roleOf(row).Policies?.some(({ ID }) => ID.toLowerCase() === id);

function withId(tables: ReadTables, tenant: Tenant, id: string): EntryRow | undefined {
  checkId(id);
  return ifOwnedBy(tenant, roleWithId(tables, id));
}

/** Of a role, or of a policy by which roles are found. */
function checkId(id: string): void {
  const malformed = malformedUuid(id);
  if (malformed !== undefined) throw serverError(`failed acl role lookup: ${malformed}`);
}
