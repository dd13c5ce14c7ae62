import { contentHash } from './hash';
import type { Owned, Policy, Privileges, Role, Token } from './objects';

type Unhashed<T> = Omit<T, 'Hash'>;

export function policyHash(policy: Omit<Unhashed<Policy>, 'ID'>): string {
  const { Name, Description, Rules, Datacenters = [], HasBlocks } = policy;
  return contentHash([Name, Description, Rules, ...Datacenters, ...owner(policy), ...(HasBlocks ? ['/'] : [])]);
}

export const roleHash = (role: Unhashed<Role>): string =>
  contentHash([role.Name, role.Description, ...ids(role.Policies), ...identities(role), ...owner(role)]);

export const tokenHash = (token: Unhashed<Token>): string =>
  contentHash([
    token.Description,
    token.Local ? 'local' : 'global',
    ...ids(token.Policies),
    ...ids(token.Roles),
    ...identities(token),
    ...owner(token),
  ]);

const owner = ({ Partition, Namespace }: Owned): readonly string[] => (Namespace ? [`${Partition}/${Namespace}`] : []);

const ids = (links: Privileges['Policies'] = []): readonly string[] => links.map(({ ID }) => ID);

const identities = ({ ServiceIdentities = [], NodeIdentities = [], TemplatedPolicies = [] }: Privileges): string[] => [
  ...ServiceIdentities.flatMap(({ ServiceName, Datacenters = [] }) => [ServiceName, ...Datacenters]),
  ...NodeIdentities.flatMap(({ NodeName, Datacenter }) => [NodeName, Datacenter]),
  ...TemplatedPolicies.flatMap(({ TemplateID = '', TemplateName, TemplateVariables, Datacenters = [] }) => [
    TemplateID,
    TemplateName,
    TemplateVariables?.name ?? '',
    ...Datacenters,
  ]),
];
