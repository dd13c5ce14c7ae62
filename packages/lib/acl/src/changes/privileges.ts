import type { ReadTables } from '@tribune/state-store';
import { DEFAULT_NAME, type Tenant } from '@tribune/tenancy';
import { nodeIdentities, serviceIdentities, type GivenServiceIdentity, type Owner } from './identities';
import { linksTo, POLICY, type GivenLink } from '../objects/links';
import { ObjectError } from '../objects/object-error';
import type { NodeIdentity, Privileges } from '../objects/objects';
import { NODE_TEMPLATE } from '../objects/templates';
import { templatedPolicies, type GivenTemplatedPolicy } from './templated-policies';

/** The privileges of a token or role as clients write them. */
export interface GivenPrivileges {
  readonly Policies?: readonly GivenLink[] | null;
  readonly ServiceIdentities?: readonly GivenServiceIdentity[] | null;
  readonly NodeIdentities?: readonly NodeIdentity[] | null;
  readonly TemplatedPolicies?: readonly GivenTemplatedPolicy[] | null;
}

/** Throws an `ObjectError` for the first mistake. */
export function privilegesOf(
  tables: ReadTables,
  tenant: Tenant,
  given: GivenPrivileges,
  owner: Owner,
  isLocal = false,
): Privileges {
  if (tenant.namespace !== DEFAULT_NAME && actsAsNode(given))
    throw new ObjectError(`A ${owner} can have node identities only in the default namespace`);
  return {
    Policies: linksTo(POLICY, tables, tenant, given.Policies ?? [], owner === 'role' ? unknownToRole : undefined),
    ServiceIdentities: serviceIdentities(given.ServiceIdentities ?? [], owner, isLocal),
    NodeIdentities: nodeIdentities(given.NodeIdentities ?? [], owner),
    TemplatedPolicies: templatedPolicies(given.TemplatedPolicies ?? [], owner),
  };
}

const actsAsNode = ({ NodeIdentities, TemplatedPolicies }: GivenPrivileges): boolean =>
  !!NodeIdentities?.length || !!TemplatedPolicies?.some(({ TemplateName }) => TemplateName === NODE_TEMPLATE);

const unknownToRole = (id: string): string => `Failed to apply role upsert request: No such policy with ID: ${id}`;
