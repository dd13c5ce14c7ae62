import { problemOf } from '../../../api/problem';
import { call } from '../../../api/request';
import type { Link, Policy } from '../objects';

export type ServiceAccess = 'read' | 'write';

/** What a token needs for one service. Instances are visible with their nodes only. */
export function serviceRules(service: string, access: ServiceAccess): string {
  const name = JSON.stringify(service);
  return `service ${name} { policy = "${access}" }\nnode_prefix "" { policy = "read" }\n`;
}

/** Names of policies have no other characters. */
export const policyName = (service: string, access: ServiceAccess): string =>
  `${access}-service-${service.replace(/[^\w-]/g, '-')}`.slice(0, 128);

/** Calls `use` with the policies for these services. If anything fails, the policies that were created for it are deleted. */
export async function withServicePolicies<T>(
  services: Readonly<Record<ServiceAccess, readonly string[]>>,
  use: (links: readonly Link[]) => Promise<T>,
): Promise<T> {
  const found: Found[] = [];
  try {
    for (const access of ['read', 'write'] as const)
      for (const service of services[access]) found.push(await servicePolicy(service, access));
    return await use(found.map(({ policy: { ID, Name } }) => ({ ID, Name })));
  } catch (error) {
    // Without a response, the token may have been created.
    const created = problemOf(error).kind === 'offline' ? [] : found.filter(({ isNew }) => isNew);
    await Promise.allSettled(
      created.map(({ policy }) => call('DELETE /v1/acl/policy/{id}', { id: policy.ID, cas: policy.ModifyIndex })),
    );
    throw error;
  }
}

interface Found {
  readonly policy: Policy;
  readonly isNew: boolean;
}

/** The policy for a service, which others may have needed already. */
async function servicePolicy(service: string, access: ServiceAccess): Promise<Found> {
  const [name, Rules] = [policyName(service, access), serviceRules(service, access)];
  const known = await call('GET /v1/acl/policy/name/{name}', { name }).catch((error: unknown) => {
    if (problemOf(error).kind === 'missing') return undefined;
    throw error;
  });
  if (known && known.Rules.trim() !== Rules.trim())
    throw new Error(`There is a policy ${name} with other rules. Choose it, or create another one.`);
  const Description = `${access === 'read' ? 'Read' : 'Read and write'} the service ${service}`;
  const policy = known ?? (await call('PUT /v1/acl/policy', {}, { Name: name, Description, Rules }));
  return { policy, isNew: !known };
}
