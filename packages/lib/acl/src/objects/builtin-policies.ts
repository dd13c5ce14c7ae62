import { policyHash } from './content-hashes';
import { UNNAMED } from '../rules/rule';
import type { Policy } from './objects';

const NAMED = ['agent', 'event', 'key', 'node', 'query', 'session'];

/** Rules with the same permission for everything. */
const rulesForAll = (permission: 'read' | 'write'): string =>
  [
    ...[...UNNAMED].map((resource) => `${resource} = "${permission}"`),
    ...NAMED.map((resource) => `${resource}_prefix "" {\n  policy = "${permission}"\n}`),
    `service_prefix "" {\n  policy = "${permission}"\n  intentions = "${permission}"\n}`,
  ].join('\n');

const hashed = (policy: Omit<Policy, 'Hash'>): Policy => ({ ...policy, Hash: policyHash(policy) });

export const MANAGEMENT_POLICY = hashed({
  ID: '00000000-0000-0000-0000-000000000001',
  Name: 'global-management',
  Description: 'A built-in policy that grants read and write access to all Consul features',
  Rules: rulesForAll('write'),
});

const READ_ONLY_POLICY = hashed({
  ID: '00000000-0000-0000-0000-000000000002',
  Name: 'builtin/global-read-only',
  Description: 'A built-in policy that grants read-only access to all Consul features',
  Rules: rulesForAll('read'),
});

/** They always exist. Their names and descriptions can be changed, their rules cannot. */
export const BUILTIN_POLICIES: readonly Policy[] = [MANAGEMENT_POLICY, READ_ONLY_POLICY];

const block = (head: string, lines: readonly string[]): string =>
  `${head} "" {\n${lines.join('\n').replace(/^/gm, '  ')}\n}`;

/** With tenants, a built-in policy has blocks after its stored rules, so that it covers all partitions and namespaces. */
export function rulesWithAllTenants({ ID, Rules }: Pick<Policy, 'ID' | 'Rules'>): string {
  const permission = ID === MANAGEMENT_POLICY.ID ? 'write' : 'read';
  const ofPartitions = [
    ...['mesh', 'peering'].map((resource) => `${resource} = "${permission}"`),
    ...['agent_prefix', 'node_prefix'].map((head) => block(head, [`policy = "${permission}"`])),
    block('namespace_prefix', [namespaceRules(permission)]),
  ];
  return `${Rules}\n${block('partition_prefix', ofPartitions)}`;
}

/** Returns rules with the same permission for a namespace and everything in it. */
export const namespaceRules = (permission: 'read' | 'write'): string =>
  [
    `policy = "${permission}"`,
    `acl = "${permission}"`,
    ...['key', 'session'].map((resource) => `${resource}_prefix "" {\n  policy = "${permission}"\n}`),
    `service_prefix "" {\n  policy = "${permission}"\n  intentions = "${permission}"\n}`,
  ].join('\n');

export const builtinPolicy = (id: string): Policy | undefined => BUILTIN_POLICIES.find(({ ID }) => ID === id);
