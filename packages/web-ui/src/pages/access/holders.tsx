import { useAnswer, type Answer } from '../../live/answers';
import { count } from '../../parts/number';
import { settings } from '../../settings';
import type { Link, Policy, Role } from './objects';

/** There can be very many tokens. */
export const RARELY = { everyMs: 10_000 };

const has = (links: readonly Partial<Link>[] | null | undefined, ids: readonly string[]): boolean =>
  (links ?? []).some(({ ID = '' }) => ids.includes(ID));

/** The length of a list, which is never shown as 0 while it is not known. */
export const Count = ({ of: { data, problem } }: { readonly of: Answer<readonly unknown[]> }) => (
  <>{data ? count(data.length) : problem ? 'unknown' : '…'}</>
);

export const useRolesWith = ({ ID }: Pick<Policy, 'ID'>) =>
  useAnswer('GET /v1/acl/roles', { policy: ID }, RARELY).value;

export const RoleCount = ({ policy }: { readonly policy: Policy }) => <Count of={useRolesWith(policy)} />;

/** Counts the tokens that a list with this filter has. */
export const TokenCount = ({
  filter,
}: {
  readonly filter: { readonly role?: string; readonly authmethod?: string };
}) => <Count of={useAnswer('GET /v1/acl/tokens', filter, RARELY).value} />;

/** Counts the tokens that have a policy, also through a role. */
export function PolicyTokenCount({ policy }: { readonly policy: Policy }) {
  const roles = useRolesWith(policy);
  const ids = roles.data?.map(({ ID }) => ID);
  const tokens = useAnswer('GET /v1/acl/tokens', ids && (ids.length > 0 ? {} : { policy: policy.ID }), RARELY).value;
  const data = tokens.data?.filter(({ Policies, Roles }) => has(Policies, [policy.ID]) || has(Roles, ids ?? []));
  return <Count of={{ ...tokens, data, problem: roles.problem ?? tokens.problem }} />;
}

/** The fact about namespaces that give a policy or a role to all their tokens. */
export const defaultsFact = (object: Policy | Role) =>
  settings.tenants ? ([['Default for all tokens of', <Namespaces object={object} />]] as const) : [];

function Namespaces({ object }: { readonly object: Policy | Role }) {
  const roles = useAnswer('GET /v1/acl/roles', 'Rules' in object ? { policy: object.ID } : undefined, RARELY).value;
  const ids = [object, ...(roles.data ?? [])].map(({ ID }) => ID);
  const { data, problem } = useAnswer('GET /v1/namespaces', {}, RARELY).value;
  const names = data?.filter(({ ACLs }) => has(ACLs?.PolicyDefaults, ids) || has(ACLs?.RoleDefaults, ids));
  if (!names) return <>{problem ? 'unknown' : '…'}</>;
  return <>{names.map(({ Name }) => Name).join(', ') || 'no namespace'}</>;
}
