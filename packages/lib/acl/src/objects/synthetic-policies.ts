import type { Tenant } from '@tribune/tenancy';
import type { Policy, Privileges } from './objects';
import { nodePolicy, servicePolicy, syntheticPolicy } from './templates';

/** The policies that identities and templates stand for. */
export const syntheticPolicies = (privileges: Privileges, tenant?: Tenant): readonly Policy[] =>
  [
    ...(privileges.ServiceIdentities ?? []).map(servicePolicy),
    ...(privileges.NodeIdentities ?? []).map(nodePolicy),
    ...(privileges.TemplatedPolicies ?? []),
  ].flatMap((templated) => syntheticPolicy(templated, tenant) ?? []);
