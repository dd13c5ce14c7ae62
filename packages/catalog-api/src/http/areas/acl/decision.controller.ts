import { Controller } from '@nestjs/common';
import {
  ACL_KINDS,
  enforce,
  lineOfRule,
  may,
  policyOf,
  policyWithId,
  requirementOf,
  tenantOfEntry,
  tenantOfRules,
  tokenOf,
  tokenWithAccessor,
  toRead,
  type Explanation,
  type Grant,
} from '@tribune/acl';
import { authorizationRequests } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';
import { Fence } from '@tribune/replica';
import type { Tenant } from '@tribune/tenancy';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import { tenantJson } from '../../tenant-json';
import { AclReads } from './acl-reads';
import { decide, permissionNamed, resourceNamed } from './decision';
import { ownerIn } from './owner';
import { TokenService } from './token.service';

/** Requests that are answered at once. */
const REQUESTS_MAX = 64;

interface RulePlace {
  /** The owner of the policy. */
  readonly tenant: Tenant;
  readonly line: number | undefined;
}

/** What a token may do. */
@Controller()
export class DecisionController {
  constructor(
    private readonly reads: AclReads,
    private readonly tokens: TokenService,
    private readonly fence: Fence,
  ) {}

  @Serves('POST /v1/internal/acl/authorize')
  async authorize(call: Call): Promise<Reply> {
    this.reads.requireEnabled();
    const body = await call.body();
    const requests = decodeBytes(call, body, authorizationRequests, true, 'Failed to decode request body: ') ?? [];
    if (requests.length > REQUESTS_MAX)
      throw badRequest(`Refusing to process more than ${REQUESTS_MAX} authorizations at once`);
    if (requests.length === 0) return json([]);
    const { authorizer } = await call.caller.grant();
    return json(
      requests.map((request) => {
        const { Resource, Segment, Access, Partition, Namespace } = request;
        const name = call.qualify(Segment, ownerIn(call, request));
        return {
          Resource,
          ...(Segment !== '' && { Segment }),
          Access,
          ...(Partition && { Partition }),
          ...(Namespace && { Namespace }),
          Allow: decide(authorizer, resourceNamed(Resource, call.hasTenants), name, Access),
        };
      }),
    );
  }

  /**
   * Whether the token of the request may do something, and which rule decides. `?accessor=` asks about another token. Not in
   * Consul.
   */
  @Serves('GET /v1/acl/explain')
  async explain(call: Call): Promise<Reply> {
    this.reads.requireEnabled();
    const { query } = call;
    const resource = resourceNamed(query.get('resource'), call.hasTenants);
    const permission = permissionNamed(query.get('permission'), resource);
    const name = query.get('name');
    const accessor = query.get('accessor');
    const grant = await (accessor === '' ? call.caller.grant() : this.grantOf(call, accessor));
    const explanation = grant.authorizer.explain(requirementOf(resource, permission, call.qualify(name)));
    const { isAllowed, rule } = explanation;
    const place = rule && (await this.placeOf(rule));
    const line = place?.line;
    const owner = place && tenantJson(place.tenant, call.hasTenants);
    return json({
      Allowed: isAllowed,
      Resource: resource,
      Permission: permission,
      Name: name,
      Decision: this.reasonOf(explanation, line),
      Rule: rule ? { Policy: rule.policy, PolicyID: rule.policyId, Line: line, Text: rule.text, ...owner } : null,
      Default: this.reads.access.defaultPolicy,
    });
  }

  /** The token can belong to another tenant than the name that is asked about. Those who may not read it learn nothing about it. */
  private async grantOf(call: Call, accessor: string): Promise<Grant> {
    const grant = await call.caller.grant();
    const { value } = await this.fence.read([{ kind: 'entries', of: ACL_KINDS.token }], false, (tables) => {
      const row = tokenWithAccessor(tables, accessor);
      const owner = row && tenantOfEntry(row);
      const tenant = owner && may(grant.authorizer, toRead.acl(owner)) ? owner : call.tenant;
      enforce(grant, toRead.acl(tenant));
      return tokenOf(this.tokens.find(tables, { hasTenants: call.hasTenants, tenant }, accessor));
    });
    return this.reads.access.resolve(value.SecretID, false);
  }

  /** Undefined for rules that no policy has as a text, such as those of a service identity. */
  private async placeOf({ policyId, text }: NonNullable<Explanation['rule']>): Promise<RulePlace | undefined> {
    const { value } = await this.fence.read([{ kind: 'entries', of: ACL_KINDS.policy }], false, (tables) =>
      policyWithId(tables, policyId),
    );
    if (!value) return undefined;
    const policy = policyOf(value);
    return { tenant: tenantOfEntry(value), line: lineOfRule(policy.Rules, text, tenantOfRules(policy)) };
  }

  private reasonOf({ isAllowed, rule }: Explanation, line: number | undefined): string {
    if (rule) return `${line === undefined ? 'A rule' : `Line ${line}`} of the policy ${rule.policy} decides.`;
    const { defaultPolicy } = this.reads.access;
    return isAllowed === (defaultPolicy === 'allow')
      ? `No rule is about this, so the default policy decides: ${defaultPolicy}.`
      : `No rule is about this. It is always ${isAllowed ? 'allowed' : 'denied'} then, whatever the default policy is.`;
  }
}
