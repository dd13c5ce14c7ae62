import { Controller, Inject } from '@nestjs/common';
import {
  AccessError,
  DENIALS_READING,
  denialsIn,
  isMet,
  lackOf,
  LACKS_PER_TOKEN_MAX,
  may,
  tenantOfEntry,
  tokenOf,
  tokenWithAccessor,
  toRead,
  type Authorizer,
  type Grant,
} from '@tribune/acl';
import { denialReports } from '@tribune/http-api';
import { OtherServers } from '@tribune/pipeline/forwarding';
import type { Metrics } from '@tribune/platform';
import { badRequest } from '@tribune/platform/http-error';
import type { View } from '@tribune/state-store';
import { ANY_NAMESPACE, DEFAULT_TENANT, isWithin, tenant, tenantNameProblem, type Tenant } from '@tribune/tenancy';
import type { Call } from '../../call';
import { decodeBytes } from '../../decode-body';
import { empty, json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { METRICS, VIEW } from '../../../wiring/tokens';
import { AclReads } from './acl-reads';
import { permissionNamed, resourceNamed } from './decision';
import { denialJson, newestDenials, type DenialReport, type DenialRow } from './denial.json';

const REPORT_BYTES_MAX = 64 << 10;

/** What tokens have lacked. Each server knows its own denials and those that client agents have reported to it, so all are asked. */
@Controller()
export class DenialsController {
  constructor(
    private readonly reads: AclReads,
    private readonly others: OtherServers,
    @Inject(METRICS) private readonly metrics: Metrics,
    @Inject(VIEW) private readonly view: View,
  ) {}

  @Serves('GET /v1/acl/denials')
  async list(call: Call): Promise<Reply> {
    const { query, caller } = call;
    this.reads.requireEnabled();
    await caller.require(toRead.acl(call.tenant));
    const asked = query.has('local') ? [] : await this.others.ask(localPathOf(call), caller);
    const others = (asked as readonly (DenialReport | undefined)[]).filter((one) => one !== undefined);
    const own = await this.ownRows(call);
    const { Denials, Truncated } = newestDenials([...own, ...others.flatMap((one) => one.Denials)]);
    return json({
      Denials,
      Truncated: Truncated || others.some((one) => one.Truncated),
      ServersMissing: asked.length - others.length,
    } satisfies DenialReport);
  }

  /** It needs no permission, because a token can cause each of these denials just as well. */
  @Serves('POST /v1/internal/acl/denials')
  async report(call: Call): Promise<Reply> {
    this.reads.requireEnabled();
    const grant = await call.caller.grant();
    const body = await call.body(REPORT_BYTES_MAX);
    const reports = decodeBytes(call, body, denialReports, true, 'Failed to decode request body: ') ?? [];
    if (reports.length > LACKS_PER_TOKEN_MAX) throw badRequest(`A report has at most ${LACKS_PER_TOKEN_MAX} denials`);
    const lacks = reports.map(({ Resource, Permission, Name, Partition, Namespace, Prefix, Filtered }) => {
      const owner = tenant(Partition, Namespace);
      const problem = tenantNameProblem(owner.partition) ?? namespaceProblem(owner.namespace);
      if (problem !== undefined) throw badRequest(`The name of a partition or a namespace ${problem}`);
      const resource = resourceNamed(Resource, true);
      const needed = { resource, permission: permissionNamed(Permission, resource), name: call.qualify(Name, owner) };
      return lackOf(needed, { isPrefix: Prefix, isFiltered: Filtered });
    });
    grant.noteLacks?.(lacks.filter((lack) => !isMet(grant.authorizer, lack)));
    return empty(200);
  }

  private async ownRows(call: Call): Promise<readonly DenialRow[]> {
    const { authorizer: reader } = await call.caller.grant();
    const [accessor, scope] = [call.query.get('accessor'), scopeOf(call)];
    const rows: DenialRow[] = [];
    const all = denialsIn(await this.metrics.readOne(DENIALS_READING));
    for (const [token, denials] of Map.groupBy(all, (one) => one.token)) {
      const isAsked = accessor === '' || accessor.toLowerCase() === token.toLowerCase();
      const subject = isAsked ? await this.grantOf(token, reader) : undefined;
      if (subject && (!scope || isWithin(scope, subject.tenant ?? DEFAULT_TENANT)))
        rows.push(...denials.flatMap((denial) => denialJson(denial, subject, reader) ?? []));
    }
    return rows;
  }

  /** Returns undefined if the token is gone, or the reader may not know of it. */
  private async grantOf(accessor: string, reader: Authorizer): Promise<Grant | undefined> {
    const row = tokenWithAccessor(this.view.tables, accessor);
    if (!row || !may(reader, toRead.acl(tenantOfEntry(row)))) return undefined;
    try {
      return await this.reads.access.resolve(tokenOf(row).SecretID, false);
    } catch (error) {
      if (error instanceof AccessError) return undefined;
      throw error;
    }
  }
}

/** A request that names no namespace is about the tokens of all tenants. */
const scopeOf = (call: Call): Tenant | undefined => (call.hasTenants && call.namesNamespace ? call.tenant : undefined);

function localPathOf(call: Call): string {
  const parameters = new URLSearchParams({ accessor: call.query.get('accessor') });
  if (call.hasTenants) parameters.set('partition', call.tenant.partition);
  if (scopeOf(call)) parameters.set('ns', call.tenant.namespace);
  return `/v1/acl/denials?local&${parameters.toString()}`;
}

const namespaceProblem = (name: string): string | undefined =>
  name === ANY_NAMESPACE ? undefined : tenantNameProblem(name);
