import type { Tenant } from '@tribune/tenancy';
import type { NodeIdentity, Policy, ServiceIdentity, TemplatedPolicy } from './objects';
import { policyHash } from './content-hashes';
import { contentHash } from './hash';
import { ownedBy } from './ownership';

/** A policy whose rules are completed with the variables of a token or role. */
export interface Template {
  readonly id: string;
  readonly name: string;
  readonly description: string;
  /** `{{.Name}}` stands for the variable `name`. */
  readonly rules: string;
  /** It has the variable `name`. */
  readonly isNamed: boolean;
}

export const SERVICE_TEMPLATE = 'builtin/service';
export const NODE_TEMPLATE = 'builtin/node';

const forAll = (resource: string, permission: string): string =>
  `${resource}_prefix "" {\n  policy = "${permission}"\n}`;
const forOne = (resource: string, name: string): string => `${resource} "${name}" {\n  policy = "write"\n}`;

const template = (number: number, name: string, description: string, rules: readonly string[]): Template => {
  const text = rules.join('\n');
  return {
    id: `00000000-0000-0000-0000-${String(number).padStart(12, '0')}`,
    name,
    description,
    rules: text,
    isNamed: text.includes('{{.Name}}'),
  };
};

export const TEMPLATES: readonly Template[] = [
  template(3, SERVICE_TEMPLATE, 'May register a service with its sidecar proxy, and find all services', [
    forOne('service', '{{.Name}}'),
    forOne('service', '{{.Name}}-sidecar-proxy'),
    forAll('service', 'read'),
    forAll('node', 'read'),
  ]),
  template(4, NODE_TEMPLATE, 'May register a node: for the agent that runs on it', [
    forOne('node', '{{.Name}}'),
    forAll('service', 'read'),
  ]),
  template(5, 'builtin/dns', 'May read what DNS answers contain', [
    forAll('node', 'read'),
    forAll('service', 'read'),
    forAll('query', 'read'),
  ]),
  template(6, 'builtin/nomad-server', 'What a Nomad server needs', [
    'acl = "write"',
    forAll('agent', 'read'),
    forAll('node', 'read'),
    forAll('service', 'write'),
  ]),
  template(8, 'builtin/api-gateway', 'What an API gateway needs', [
    'mesh = "read"',
    forAll('node', 'read'),
    forAll('service', 'read'),
    forOne('service', '{{.Name}}'),
  ]),
  template(9, 'builtin/nomad-client', 'What a Nomad client needs', [
    forAll('agent', 'read'),
    forAll('node', 'read'),
    forAll('service', 'write'),
    forAll('key', 'read'),
  ]),
];

const BY_NAME = new Map(TEMPLATES.map((one) => [one.name, one]));

export const templateNamed = (name: string): Template | undefined => BY_NAME.get(name);

/** An agent compares the catalog with its own services, which can be in any namespace of its partition. */
const SERVICES_OF_PARTITION = '\nnamespace_prefix "" {\n  service_prefix "" {\n    policy = "read"\n  }\n}';

/**
 * The policy that a template becomes with these variables; undefined if there is no such template.
 *
 * @param tenant that of the token or role, or undefined without tenants
 */
export function syntheticPolicy(templated: TemplatedPolicy, tenant?: Tenant): Policy | undefined {
  const { TemplateName, TemplateVariables, Datacenters } = templated;
  const template = templateNamed(TemplateName);
  if (!template) return undefined;
  const hasBlocks = tenant !== undefined && TemplateName === NODE_TEMPLATE;
  const own = template.rules.replaceAll('{{.Name}}', () => TemplateVariables?.name ?? '');
  const Rules = hasBlocks ? own + SERVICES_OF_PARTITION : own;
  const ID = Buffer.from(contentHash([Rules, ...Object.values(ownedBy(tenant))]), 'base64')
    .toString('hex')
    .slice(0, 32);
  const policy = {
    ID,
    Name: `synthetic-policy-${ID}`,
    Description: `synthetic policy generated from templated policy: ${TemplateName}`,
    Rules,
    ...(Datacenters?.length && { Datacenters }),
    ...ownedBy(tenant),
    ...(hasBlocks && { HasBlocks: true as const }),
  };
  return { ...policy, Hash: policyHash(policy) };
}

export const servicePolicy = ({ ServiceName, Datacenters }: ServiceIdentity): TemplatedPolicy => ({
  TemplateName: SERVICE_TEMPLATE,
  TemplateVariables: { name: ServiceName },
  Datacenters,
});

export const nodePolicy = ({ NodeName, Datacenter }: NodeIdentity): TemplatedPolicy => ({
  TemplateName: NODE_TEMPLATE,
  TemplateVariables: { name: NodeName },
  Datacenters: [Datacenter],
});
