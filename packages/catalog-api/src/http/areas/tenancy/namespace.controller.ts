import { isDeepStrictEqual } from 'node:util';
import { Controller, Inject } from '@nestjs/common';
import { canReadNamespace, defaultLinks, denied, may, toRead, toWrite, type Grant } from '@tribune/acl';
import { namespaceRecord, quoteGo, type GivenNamespace } from '@tribune/http-api';
import { metadataProblem, type Namespace, type Quota } from '@tribune/model';
import type { Random } from '@tribune/platform';
import { badRequest } from '@tribune/platform/http-error';
import { keptQuota, namespaceOf, type ReadTables } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import { FILTERED } from '../../answers/read-access';
import { Reads } from '../../answers/reads';
import type { Call } from '../../call';
import { decodeBody } from '../../decode-body';
import { givenIndex } from '../../given-index';
import { requireIndex } from '../../../core/calls/refusals';
import type { CatalogApiOptions } from '../../../wiring/options';
import { empty, json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { OPTIONS, RANDOM } from '../../../wiring/tokens';
import { requestedName } from './tenant-name';
import { readableNamespaces, TENANT_TOPICS, tenantResponse } from './tenant-reads';
import { TenantWrites } from './tenant-writes';
import { limitsOf, namespaceIndexes, namespaceJson } from './tenant.json';

@Controller()
export class NamespaceController {
  constructor(
    private readonly reads: Reads,
    private readonly writes: TenantWrites,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/namespaces')
  list(call: Call): Answering | Promise<Answering> {
    const { partition } = call.tenant;
    return this.reads.serve(call, {
      topics: TENANT_TOPICS,
      access: FILTERED,
      family: 'session',
      evaluate: (tables, grant) => {
        const rows = readableNamespaces(tables, grant, partition).map((one) => namespaceJson(tables, one));
        return tenantResponse(tables, rows);
      },
    });
  }

  @Serves('GET /v1/namespace/{name}')
  read(call: Call): Answering | Promise<Answering> {
    const tenant = { partition: call.tenant.partition, namespace: requestedName(call, 'Namespace') };
    return this.reads.serve(call, {
      topics: TENANT_TOPICS,
      access: FILTERED,
      family: 'session',
      evaluate: (tables, grant) => {
        requireRead(grant, tenant);
        const missing = `Namespace not found for ${quoteGo(tenant.namespace)}`;
        return tenantResponse(tables, namespaceJson(tables, tenant), missing);
      },
    });
  }

  @Serves('PUT /v1/namespace', 'PUT /v1/namespace/{name}')
  async write(call: Call): Promise<Reply> {
    const given = await decodeBody(call, namespaceRecord, {
      bytesMax: this.options.limits.bodyBytesMax,
      isStrict: true,
    });
    const { partition } = call.tenantWith({ partition: given.Partition });
    const tenant = { partition, namespace: requestedName(call, 'Namespace', given.Name) };
    const problem = metadataProblem(given.Meta ?? {}, '');
    if (problem) throw badRequest(`Invalid namespace metadata: ${problem}`);
    const isOperator =
      Boolean(given.Quota) && may((await call.caller.grantOrAnonymous()).authorizer, toWrite.operator());
    const newId = this.random.uuid();
    const checkIndex = indexCheck(call, tenant);
    await this.writes.storeNamespace(call.caller, tenant, (tables) => {
      checkIndex(tables);
      return {
        ...changed(tables, tenant, given, newId),
        Quota: quotaAfter(keptQuota(tables, tenant), given.Quota, isOperator),
      };
    });
    return json(await this.writes.read((tables) => namespaceJson(tables, tenant)));
  }

  @Serves('DELETE /v1/namespace/{name}')
  async delete(call: Call): Promise<Reply> {
    const tenant = { partition: call.tenant.partition, namespace: requestedName(call, 'Namespace') };
    await this.writes.deleteNamespace(call.caller, tenant, indexCheck(call, tenant));
    return empty(200);
  }
}

function requireRead(grant: Grant, tenant: Tenant): void {
  if (!canReadNamespace(grant.authorizer, tenant)) throw denied(grant, toRead.operator());
}

/** Returns a check that throws unless the namespace has the index that `?cas` names. */
function indexCheck(call: Call, tenant: Tenant): (tables: ReadTables) => void {
  const cas = givenIndex(call);
  return (tables) =>
    requireIndex(cas, namespaceOf(tables, tenant) && namespaceIndexes(tables, tenant).ModifyIndex, 'namespace');
}

/** A write replaces everything that a client can set, except the quota. */
function changed(tables: ReadTables, tenant: Tenant, given: GivenNamespace, newId: string): Namespace {
  const stored = namespaceOf(tables, tenant);
  return {
    ID: stored ? stored.ID : newId,
    HistoryAfter: stored?.HistoryAfter,
    Description: given.Description || undefined,
    ACLs: given.ACLs ? defaultLinks(tables, tenant.partition, given.ACLs) : undefined,
    Meta: given.Meta ?? undefined,
  };
}

/** A quota stays, with its meaning, if the write does not mention it, or if a team only sends it back as it has read it. */
function quotaAfter(kept: Quota | undefined, given: Quota | null | undefined, isOperator: boolean): Quota | undefined {
  if (!given) return kept;
  const limits = limitsOf(given);
  if (!isOperator && isDeepStrictEqual(limits, limitsOf(kept ?? {}))) return kept;
  return limits && { ...limits, Version: 2 };
}
