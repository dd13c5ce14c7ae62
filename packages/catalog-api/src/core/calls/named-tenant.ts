import { DEFAULT_NAME } from '@tribune/tenancy';

/** The parts of a tenant that a request names. An empty part is not named. */
export interface NamedTenant {
  readonly partition?: string | undefined;
  readonly namespace?: string | undefined;
}

export const isOtherTenant = ({ partition, namespace }: NamedTenant): boolean =>
  [partition, namespace].some((name) => name && name !== DEFAULT_NAME);
