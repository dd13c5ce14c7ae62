import type { HttpClient } from '@tribune/agent-client/http-client';
import { withContext } from '../../errors/command-error';
import type { BindingRule, Policy, Role } from './objects';

const UUID_LENGTH = 36;
const ANONYMOUS_TOKEN = '00000000-0000-0000-0000-000000000002';
const BUILTIN_POLICIES: Readonly<Record<string, string>> = {
  'global-management': '00000000-0000-0000-0000-000000000001',
  'builtin/global-read-only': '00000000-0000-0000-0000-000000000002',
};

/** Users may give the first characters of an id, as long as only one object has them. */
async function idFrom(given: string, ids: () => Promise<readonly string[]>, kind: string): Promise<string> {
  if (given.length === UUID_LENGTH) return given;
  const found = (await ids()).filter((id) => id.startsWith(given));
  if (found.length > 1) throw new Error(`Partial ${kind} ID is not unique`);
  if (found[0] !== undefined) return found[0];
  throw new Error(
    kind === 'rule'
      ? `no such rule ID with prefix: ${given}: ACL not found`
      : `No such ${kind} ID with prefix: ${given}`,
  );
}

type Lists = `GET /v1/acl/${'policies' | 'roles' | 'binding-rules'}`;
const idsOf = async (client: HttpClient, name: Lists): Promise<readonly string[]> =>
  ((await client.ask(name)) ?? []).map(({ ID }) => ID);

export const tokenAccessor = async (client: HttpClient, given: string): Promise<string> =>
  given === 'anonymous' ? ANONYMOUS_TOKEN : idFrom(given, () => accessors(client), 'token');

const accessors = async (client: HttpClient): Promise<readonly string[]> =>
  ((await client.ask('GET /v1/acl/tokens')) ?? []).map(({ AccessorID }) => AccessorID);

export const policyId = async (client: HttpClient, given: string): Promise<Policy['ID']> =>
  Object.hasOwn(BUILTIN_POLICIES, given)
    ? BUILTIN_POLICIES[given]!
    : idFrom(given, () => idsOf(client, 'GET /v1/acl/policies'), 'policy');

export const roleId = (client: HttpClient, given: string): Promise<Role['ID']> =>
  idFrom(given, () => idsOf(client, 'GET /v1/acl/roles'), 'role');

export const bindingRuleId = (client: HttpClient, given: string): Promise<BindingRule['ID']> =>
  withContext('Error determining binding rule ID', () =>
    idFrom(given, () => idsOf(client, 'GET /v1/acl/binding-rules'), 'rule'),
  );

/** Undefined when there is no policy of that name. */
export async function policyNamed(client: HttpClient, name: string): Promise<Policy | undefined> {
  try {
    return await client.ask('GET /v1/acl/policy/name/{name}', { name }, { accepts: [404] });
  } catch (error) {
    throw new Error(`Failed to find policy with name ${name}: ${(error as Error).message}`);
  }
}

interface Given {
  readonly id: string;
  readonly name: string;
}

/** The policy that `-id` or `-name` mean. */
export const policyFrom = (client: HttpClient, { id, name }: Given): Promise<string> =>
  withContext('Error determining policy ID', async () => {
    if (id !== '') return policyId(client, id);
    const policy = await policyNamed(client, name);
    if (!policy) throw new Error(`No such policy with name: ${name}`);
    return policy.ID;
  });

export const roleFrom = (client: HttpClient, { id, name }: Given): Promise<string> =>
  withContext('Error determining role ID', async () => {
    if (id !== '') return roleId(client, id);
    const roles = await client.ask('GET /v1/acl/roles');
    const role = roles?.find(({ Name }) => Name === name);
    if (!role) throw new Error(`No such role with name ${name}`);
    return role.ID;
  });
