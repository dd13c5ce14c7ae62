import { DEFAULT_TENANT, isDefaultTenant, type Tenancy, type Tenant } from '@tribune/tenancy';
import type { Authorizer } from '../authorizer';
import type { AuthorizerOptions } from '../decisions/create-authorizer';
import { authorizerOf, type PolicyText } from './policy-text';

/** What a client agent needs to decide for a token exactly as the server does. The token itself may read all of it. */
export interface GrantTerms {
  readonly accessor: string;
  /** Milliseconds since the Unix epoch; absent if the token does not expire. */
  readonly expiresMs?: number | undefined;
  readonly tenant?: Tenant | undefined;
  readonly policies: readonly PolicyText[];
  readonly options: AuthorizerOptions;
}

/**
 * An agent that does not know tenants would take every rule for one of the default tenant. Where that would be wrong, the policies
 * are in `tenantPolicies`. Such an agent then fails to decode the terms, and forwards the token's requests to a server.
 */
type EncodedTerms = Omit<GrantTerms, 'policies'> & {
  readonly [Name in 'policies' | 'tenantPolicies']?: GrantTerms['policies'];
};

/** Equal terms have equal texts. */
export function encodeTerms({ accessor, expiresMs, tenant, policies, options }: GrantTerms): string {
  const { defaultPolicy, enableKeyListPolicy, servicesConfigureEnvoy, hasTenants } = options;
  const isPlain = (!tenant || isDefaultTenant(tenant)) && policies.every((one) => !one.tenant && !one.isDefault);
  return JSON.stringify({
    accessor,
    expiresMs: expiresMs === Infinity ? undefined : expiresMs,
    tenant: hasTenants ? tenant : undefined,
    [isPlain ? 'policies' : 'tenantPolicies']: policies,
    options: { defaultPolicy, enableKeyListPolicy, servicesConfigureEnvoy, hasTenants: hasTenants || undefined },
  });
}

export interface DecodedTerms extends Tenancy {
  readonly accessor: string;
  readonly expiresMs: number;
  readonly tenant: Tenant;
  readonly policies: readonly PolicyText[];
  readonly authorizer: Authorizer;
}

/** Throws for rules that this version does not know. */
export function decodeTerms(text: string): DecodedTerms {
  const {
    accessor,
    expiresMs = Infinity,
    tenant = DEFAULT_TENANT,
    policies,
    tenantPolicies,
    options,
  } = JSON.parse(text) as EncodedTerms;
  const own = (tenantPolicies ?? policies)!;
  const authorizer = authorizerOf(own, options);
  return { accessor, expiresMs, tenant, policies: own, authorizer, hasTenants: options.hasTenants ?? false };
}
