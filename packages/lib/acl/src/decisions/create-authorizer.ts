import { DEFAULT_TENANT } from '@tribune/tenancy';
import type { Authorizer } from '../authorizer';
import { layersIn } from './layers';
import { PolicyAuthorizer, type AuthorizerOptions } from './policy-authorizer';
import type { Policy } from './rule-table';
import { TenantAuthorizer } from './tenant-authorizer';

export type { AuthorizerOptions };

/** The decisions of a set of policies, in any order. */
export function createAuthorizer(policies: readonly Policy[], options: AuthorizerOptions): Authorizer {
  if (options.hasTenants) return new TenantAuthorizer(policies, options);
  // A secondary datacenter without tenants can have policies with blocks from its primary.
  const isPlain = policies.every(({ tenant }) => tenant === undefined);
  const layers = layersIn(DEFAULT_TENANT, policies);
  return new PolicyAuthorizer(policies, isPlain ? [layers.flat()] : layers, options);
}
