import { parseTime } from '@tribune/http-api';
import type { EntryRow } from '@tribune/state-store';

/** A policy or role by its id. Stored without the name, which can change; answers have both. */
export interface Link {
  readonly ID: string;
  readonly Name?: string;
}

/** The right to act as a service: to register it and its sidecar proxy, and to find others. */
export interface ServiceIdentity {
  readonly ServiceName: string;
  /** Where it holds; none: everywhere. */
  readonly Datacenters?: readonly string[];
}

/** The right to act as the agent of a node. */
export interface NodeIdentity {
  readonly NodeName: string;
  readonly Datacenter: string;
}

/** A built-in template with values for its variables. */
export interface TemplatedPolicy {
  readonly TemplateID?: string;
  readonly TemplateName: string;
  readonly TemplateVariables?: TemplateVariables;
  readonly Datacenters?: readonly string[];
}

export interface TemplateVariables {
  readonly name?: string;
}

/** An object names its tenant, unless that is the default tenant. */
export interface Owned {
  readonly Partition?: string | undefined;
  readonly Namespace?: string | undefined;
}

/** What tokens and roles have in common. */
export interface Privileges {
  readonly Policies?: readonly Link[];
  readonly ServiceIdentities?: readonly ServiceIdentity[];
  readonly NodeIdentities?: readonly NodeIdentity[];
  readonly TemplatedPolicies?: readonly TemplatedPolicy[];
}

/** Consul's JSON of a token, without the indexes, which are those of its entry. */
export interface Token extends Privileges, Owned {
  /** Only of tokens that were created by a login. */
  readonly Name?: string;
  readonly AccessorID: string;
  readonly SecretID: string;
  readonly Description: string;
  readonly Roles?: readonly Link[];
  /** Valid in this datacenter only. */
  readonly Local: boolean;
  /** The auth method that it was created by. */
  readonly AuthMethod?: string;
  /** The namespace of that method, if it is not the token's own. */
  readonly AuthMethodNamespace?: string | undefined;
  /** RFC 3339. */
  readonly ExpirationTime?: string;
  readonly CreateTime: string;
  readonly Hash: string;
}

export interface Role extends Privileges, Owned {
  readonly ID: string;
  readonly Name: string;
  readonly Description: string;
  readonly Hash: string;
}

export interface Policy extends Owned {
  readonly ID: string;
  readonly Name: string;
  readonly Description: string;
  readonly Rules: string;
  /** Where it holds; none: everywhere. */
  readonly Datacenters?: readonly string[];
  /** In the default tenant, partition and namespace blocks take effect only with this. Those written before the switch lack it. */
  readonly HasBlocks?: true;
  readonly Hash: string;
}

/** Rows are immutable, so each is parsed once. */
const parsedRows = new WeakMap<object, unknown>();

export function parsed<T>(row: Pick<EntryRow, 'value'>): T {
  let known = parsedRows.get(row);
  if (known === undefined) parsedRows.set(row, (known = JSON.parse(row.value)));
  return known as T;
}

/** When a token ends: milliseconds since the Unix epoch. One with a time that cannot be read has ended. */
export const expiryMs = ({ ExpirationTime }: Pick<Token, 'ExpirationTime'>): number =>
  ExpirationTime === undefined ? Infinity : (parseTime(ExpirationTime) ?? 0);

export const tokenOf = (row: EntryRow): Token => parsed(row);
export const roleOf = (row: EntryRow): Role => parsed(row);
export const policyOf = (row: EntryRow): Policy => parsed(row);
