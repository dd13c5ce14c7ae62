import { DEFAULT_TENANT, type Local, type Tenant } from '@tribune/tenancy';
import { checkDefinitionIn, instanceIn } from './catalog-tenants';
import type { InstanceDraft } from './definitions/instance-rules';
import type { CheckDefinition } from './service-definition';

/** Of a lease without one. */
export const LEASE_TTL_MS = 15_000;
export const LEASE_TTL_MIN_MS = 1_000;
export const LEASE_TTL_MAX_MS = 24 * 3_600_000;

/** An instance that belongs to a lease instead of an agent. */
export interface LeaseRegistration {
  /** Without an id it gets one; without an address, that of the connection. */
  readonly service: InstanceDraft;
  /** Servers run them, against the instance's own address. */
  readonly checks: readonly CheckDefinition[];
  /** @default {@link LEASE_TTL_MS} */
  readonly ttlMs?: number;
  /** Of the holder who changes its registration. Without it, the registration takes the instance over. */
  readonly lease?: string;
}

/** The IDs of its checks are only suffixes of that of the instance, so they get no tenant. */
export const leaseRegistrationIn = (of: Tenant, given: Local<LeaseRegistration>): LeaseRegistration => ({
  ...given,
  checks: given.checks.map((check) => checkDefinitionIn(DEFAULT_TENANT, check)),
  service: instanceIn(of, given.service),
});
