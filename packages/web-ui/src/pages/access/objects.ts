/** What the ACL calls answer and take. */
export interface Stored {
  /** Grows with each change; 0 for what does not exist yet. */
  readonly ModifyIndex: number;
}

export interface Link {
  readonly ID?: string;
  readonly Name: string;
}

/** What tokens and roles have in common. */
export interface Privileges {
  readonly Policies?: readonly Link[];
  readonly ServiceIdentities?: readonly { readonly ServiceName: string; readonly Datacenters?: readonly string[] }[];
  readonly NodeIdentities?: readonly { readonly NodeName: string; readonly Datacenter: string }[];
  readonly TemplatedPolicies?: readonly {
    readonly TemplateName: string;
    readonly TemplateVariables?: { readonly name?: string };
    readonly Datacenters?: readonly string[];
  }[];
}

export function privilegesOf(holder: Privileges): Privileges {
  const { Policies, ServiceIdentities, NodeIdentities, TemplatedPolicies } = holder;
  return { Policies, ServiceIdentities, NodeIdentities, TemplatedPolicies };
}

export interface Token extends Stored, Privileges {
  readonly AccessorID: string;
  /** `<hidden>` for those who may only read. */
  readonly SecretID: string;
  readonly Description: string;
  /** Only of tokens that were created by a login. */
  readonly Name?: string;
  readonly Roles?: readonly Link[];
  readonly Local: boolean;
  readonly AuthMethod?: string;
  readonly ExpirationTime?: string;
  /** Only in requests. */
  readonly ExpirationTTL?: string;
  /** Only while it is created: services that it may read or write, without a policy for them yet. */
  readonly Reads?: readonly string[];
  readonly Writes?: readonly string[];
  readonly CreateTime: string;
  /** Exact to the hour. */
  readonly LastUse?: { readonly Time: string; readonly Node: string; readonly Address: string } | null;
  readonly UnusedSince?: string;
}

export interface Role extends Stored, Privileges {
  readonly ID: string;
  readonly Name: string;
  readonly Description: string;
}

export interface Policy extends Stored {
  readonly ID: string;
  readonly Name: string;
  readonly Description: string;
  /** Not in lists. */
  readonly Rules: string;
  /** Its namespace and partition blocks have no effect until its rules are edited. */
  readonly BlocksIgnored?: boolean;
  /** None: all. */
  readonly Datacenters?: readonly string[] | null;
}

export const ANONYMOUS = '00000000-0000-0000-0000-000000000002';
const BUILTIN = /^00000000-0000-0000-0000-00000000000[12]$/;

/** The rules of built-in policies cannot be changed. */
export const isBuiltin = ({ ID }: Pick<Policy, 'ID'>): boolean => BUILTIN.test(ID);

/** The description of a token from a login is the same for all of them. */
export const tokenName = ({ Description, Name, AuthMethod, AccessorID }: Token): string =>
  (AuthMethod && Name) || Description || `Token ${AccessorID.slice(0, 8)}`;

/** Everything that gives rights, each in a few words: `on-call`, `service web`. */
export const privilegeNames = (owner: Privileges & { readonly Roles?: readonly Link[] }): readonly string[] => [
  ...(owner.Roles ?? []).map(({ Name }) => Name),
  ...(owner.Policies ?? []).map(({ Name }) => Name),
  ...(owner.ServiceIdentities ?? []).map(({ ServiceName }) => `service ${ServiceName}`),
  ...(owner.NodeIdentities ?? []).map(({ NodeName }) => `node ${NodeName}`),
  ...(owner.TemplatedPolicies ?? []).map(templateText),
];

type Templated = NonNullable<Privileges['TemplatedPolicies']>[number];

/** `builtin/service web` */
export const templateText = ({ TemplateName, TemplateVariables }: Templated): string =>
  [TemplateName, TemplateVariables?.name ?? ''].join(' ').trim();

export function templateOf(text: string): Templated {
  const [TemplateName = '', name] = text.split(/\s+/);
  return { TemplateName, ...(name && { TemplateVariables: { name } }) };
}
