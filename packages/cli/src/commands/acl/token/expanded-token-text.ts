import type { Grants, Link, NodeIdentity, Policy, Role, ServiceIdentity, TemplatedPolicy, Token } from '../objects';
import { textOf } from '../output';
import { tokenLines } from './token-text';

/** A token with the contents of everything that it gets its permissions from. */
export type ExpandedToken = Token & {
  readonly ExpandedPolicies?: readonly Policy[] | null;
  readonly ExpandedRoles?: readonly Role[] | null;
};

export const expandedTokenText = (token: ExpandedToken, showsMeta: boolean): string => {
  const policies = token.ExpandedPolicies ?? [];
  return textOf([
    ...tokenLines(token, showsMeta),
    ...linkedPolicies(token, policies, 0),
    ...identities(token, policies, 0),
    ...section('Templated Policies', token.TemplatedPolicies, 0, (one) => templatedPolicy(one, policies)),
    ...section('Roles', token.Roles, 0, ({ ID }) =>
      roleLines(
        token.ExpandedRoles?.find((role) => role.ID === ID),
        policies,
      ),
    ),
    '=== End of Authorizer Layer 0: Token ===',
    ...namespaceDefaults(token),
    ...agentDefaults(token),
  ]);
};

/** Tabs, as Consul prints them here. */
const line = (depth: number, text: string): string => '\t'.repeat(depth) + text;

/** The items of a section are one step deeper than its title. */
function section<T>(
  title: string,
  items: readonly T[] | null | undefined,
  depth: number,
  linesOf: (item: T, depth: number) => readonly string[],
): readonly string[] {
  return items?.length ? [line(depth, `${title}:`), ...items.flatMap((one) => linesOf(one, depth + 1))] : [];
}

const linkedPolicies = ({ Policies }: Grants, policies: readonly Policy[], depth: number): readonly string[] =>
  section('Policies', Policies, depth, (link, at) => policyLines(link, policies, at));

function policyLines({ ID, Name }: Link, policies: readonly Policy[], depth: number): readonly string[] {
  const policy = policies.find((one) => one.ID === ID);
  return [
    line(depth, `Policy Name: ${policy?.Name ?? Name ?? ''}`),
    line(depth + 1, `ID: ${ID}`),
    line(depth + 1, `Description: ${policy?.Description ?? ''}`),
    line(depth + 1, 'Rules:'),
    ...(policy?.Rules ?? '').split('\n').map((rule) => line(depth + 2, rule)),
    '',
  ];
}

const identities = (one: Grants, policies: readonly Policy[], depth: number): readonly string[] => [
  ...section('Service Identities', one.ServiceIdentities, depth, (identity: ServiceIdentity, at) => [
    line(at, `Name: ${identity.ServiceName} (Datacenters: ${identity.Datacenters?.join(', ') || 'all'})`),
    ...generatedPolicy('builtin/service', identity.ServiceName, policies, at),
  ]),
  ...section('Node Identities', one.NodeIdentities, depth, (identity: NodeIdentity, at) => [
    line(at, `Name: ${identity.NodeName} (Datacenter: ${identity.Datacenter})`),
    ...generatedPolicy('builtin/node', identity.NodeName, policies, at),
  ]),
];

function templatedPolicy(one: TemplatedPolicy, policies: readonly Policy[]): readonly string[] {
  const name = one.TemplateVariables?.Name ?? '';
  return [
    line(1, one.TemplateName),
    ...(name === '' ? [] : [line(2, `Name: ${name}`)]),
    line(2, `Datacenters: ${one.Datacenters?.join(', ') || 'all'}`),
    ...generatedPolicy(one.TemplateName, name, policies, 1),
  ];
}

/** The servers make a policy of each identity and template, and send it among the others. */
function generatedPolicy(template: string, name: string, policies: readonly Policy[], depth: number) {
  const isMeant = ({ Name, Description, Rules }: Policy): boolean =>
    Name.startsWith('synthetic-policy-') &&
    Description!.endsWith(` ${template}`) &&
    (name === '' || Rules!.includes(`"${name}" {`));
  // The rules of `web` also name `web-sidecar-proxy`, which can be a service as well: its own rules are longer.
  const [policy] = policies.filter(isMeant).sort((a, b) => b.Rules!.length - a.Rules!.length);
  const rules = (policy?.Rules ?? '').replace(/^\n/, '').split('\n');
  return [
    line(depth + 1, `Description: ${policy?.Description ?? ''}`),
    line(depth + 1, 'Rules:'),
    ...rules.map((rule) => line(depth + 2, rule)),
    '',
  ];
}

const roleLines = (role: Role | undefined, policies: readonly Policy[]): readonly string[] =>
  role
    ? [
        line(1, `Role Name: ${role.Name}`),
        line(2, `ID: ${role.ID}`),
        line(2, `Description: ${role.Description ?? ''}`),
        ...linkedPolicies(role, policies, 2),
        ...identities(role, policies, 2),
      ]
    : [];

function namespaceDefaults(token: ExpandedToken): readonly string[] {
  const [policyIds, roleIds] = [token.NamespaceDefaultPolicyIDs ?? [], token.NamespaceDefaultRoleIDs ?? []];
  if (policyIds.length + roleIds.length === 0) return [];
  const policies = token.ExpandedPolicies ?? [];
  const layer = 'Authorizer Layer 1: Token Namespace’s Defaults (Inherited)';
  return [
    `=== Start of ${layer} ===`,
    `Description: ACL Roles inherited by all Tokens in Namespace ${JSON.stringify(token.Namespace ?? '')}`,
    '',
    'Namespace Policy Defaults:',
    ...policyIds.flatMap((ID) => policyLines({ ID }, policies, 1)),
    'Namespace Role Defaults:',
    ...roleIds.flatMap((id) =>
      roleLines(
        token.ExpandedRoles?.find(({ ID }) => ID === id),
        policies,
      ),
    ),
    `=== End of ${layer} ===`,
  ];
}

const agentDefaults = (token: ExpandedToken): readonly string[] => [
  '=== Start of Authorizer Layer 2: Agent Configuration Defaults (Inherited) ===',
  'Description: Defined at request-time by the agent that resolves the ACL token; other agents may have different configuration defaults',
  `Resolved By Agent: ${JSON.stringify(token.ResolvedByAgent ?? '')}`,
  '',
  `Default Policy: ${token.AgentACLDefaultPolicy ?? ''}`,
  line(
    1,
    'Description: Backstop rule used if no preceding layer has a matching rule (refer to default_policy option in agent configuration)',
  ),
  '',
  `Down Policy: ${token.AgentACLDownPolicy ?? ''}`,
  line(
    1,
    "Description: Defines what to do if this Token's information cannot be read from the primary_datacenter (refer to down_policy option in agent configuration)",
  ),
  '',
];
