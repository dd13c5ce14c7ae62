import { decodedName, shownName, tenantOf, type Tenant } from '@tribune/tenancy';
import { as, maybe, text, type FromField, type Type } from '../type';

/** A stored name, which is printed without its tenant. It is read as it is given, and the handler qualifies it. */
export const localText: Type<string, string> = {
  ...text,
  print: shownName,
};

type TenantMember<Part extends keyof Tenant> = Type<string | undefined, string, string | undefined> & FromField<Part>;

/** The member `Partition` of a record whose stored name is in `field`. It exists only with tenants. */
export const partitionField = (field: string): TenantMember<'partition'> => tenantMember('partition', field);

/** The same for `Namespace`. */
export const namespaceField = (field: string): TenantMember<'namespace'> => tenantMember('namespace', field);

export const tenantFields = (
  field: string,
): { readonly Partition: TenantMember<'partition'>; readonly Namespace: TenantMember<'namespace'> } => ({
  Partition: partitionField(field),
  Namespace: namespaceField(field),
});

/** Marks any other member as one that exists only with tenants. */
export const withTenantsOnly = <Described extends Type<unknown>>(type: Described): Described => ({
  ...type,
  needsTenants: true,
});

const tenantMember = <Part extends keyof Tenant>(part: Part, field: string): TenantMember<Part> =>
  as(part, {
    ...withTenantsOnly(maybe(text)),
    printedFrom: field,
    print: (name = '') => tenantOf(decodedName(name))[part],
  });
