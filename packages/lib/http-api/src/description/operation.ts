import type { RequestCategory } from './choices';
import { schema, type JsonOf, type JsonSchema } from './json-schema';
import type { Parameter, SharedName, SharedParameters } from './parameters';

export type Method = 'OPTIONS' | 'GET' | 'POST' | 'PUT' | 'DELETE';

/** Schemas by media type. */
export type Content = Readonly<Record<string, JsonSchema>>;

/** Who answers a request, and for whom. The defaults are those of a read of the catalog. */
export interface Reach {
  /**
   * - `agent`: the agent that was asked, about itself
   * - `datacenter`: any agent that has the state of the datacenter, or a server for it
   * - `servers`: only they know, also where an agent has a copy of the state
   * @default 'datacenter'
   */
  readonly answeredBy?: 'agent' | 'datacenter' | 'servers';
  /**
   * How a client agent can serve an operation of the datacenter without passing it on. The handler may then read nothing but the topics
   * of its query.
   *
   * - `replica`: from the topics that it has a permit for
   * - `withoutAcls`: the same, but only without ACLs. Such reads then work during an outage, and count for no rate limit
   * - `proposal`: it proposes the write to the leader itself
   * @default it passes the request on to a server
   */
  readonly atAgent?: 'replica' | 'withoutAcls' | 'proposal';
  /** Whether the response says if tenants are enabled, by which programs choose their features once. */
  readonly namesEdition?: boolean;
  /** Whether `?dc=` asks another datacenter. @default unless only this agent answers */
  readonly dc?: boolean;
  /**
   * What all datacenters share; the primary one writes it. As in Consul, `?dc=` then means nothing for `configuration`. For `access` the
   * named datacenter is asked, which may have another primary.
   */
  readonly shared?: 'access' | 'configuration';
  /** The same for reads of the past, which only the primary datacenter knows. */
  readonly sharedPast?: 'configuration';
  /** Whether a request names a `namespace` and a partition, or a partition alone. While tenancy is off, it is refused if it does. @default 'namespace' */
  readonly tenancy?: 'namespace' | 'partition' | 'none';
  /** Whether the operation exists only while namespaces and admin partitions are enabled. */
  readonly needsTenants?: boolean;
  /** Whether `?ns=*` asks for all namespaces of the partition. */
  readonly hasAnyNamespace?: boolean;
  /** Whether `?peer=` asks for services of a peered cluster. */
  readonly hasPeers?: boolean;
  /** Whether `?sg=` asks for those of a sameness group, which is refused. */
  readonly hasSamenessGroups?: boolean;
  /** A request may name the tenant `default` while tenancy is off, because Consul's community edition allows that here. */
  readonly acceptsDefaultTenant?: boolean;
  /** Whether the answer has addresses, which clients of other datacenters need in another form (`translate_wan_addrs`). */
  readonly hasAddresses?: boolean;
  /** Whether `discovery_max_stale` holds. */
  readonly isDiscovery?: boolean;
  /** Whether servers tell who waits for changes of this. */
  readonly hasWatchers?: boolean;
  /** Whether a refused read tells nothing about the state, as in Consul: it has no index. */
  readonly refusesWithoutIndex?: boolean;
  /** The paths of other operations whose work this one can do. An agent that blocks one of them blocks this one, too. */
  readonly standsFor?: readonly string[];
  /** Whether it keeps something alive, and so never waits for its client's share. Neither do requests without a limit. */
  readonly isRenewal?: boolean;
  /** Whether a late copy would do harm, so that an agent passes it on only while its client waits. */
  readonly mustBeAwaited?: boolean;
  /** Whether its status code tells a load balancer about health, so that HEAD and OPTIONS get it, too. */
  readonly isProbe?: boolean;
  /** Whether `?message=` gives the reason for the change. @default for all but reads */
  readonly hasHistory?: boolean;
  /**
   * The kind of request that a read counts as, for the limits of a client. `none`: it has no limit, so that operators see what happens.
   * @default it counts only for the limit of all reads
   */
  readonly limitedAs?: RequestCategory | 'none';
}

type Resource =
  | 'acl'
  | 'agent'
  | 'event'
  | 'intention'
  | 'key'
  | 'keyring'
  | 'mesh'
  | 'node'
  | 'operator'
  | 'peering'
  | 'query'
  | 'service'
  | 'session';
/** As in Consul's error texts. */
export type Need = `${Resource}:${'read' | 'write'}`;

/** An operation of the HTTP API. */
export interface Operation extends Reach {
  readonly summary: string;
  /**
   * What a token must be allowed for the things that a request names; lists leave out the others. `varies`: the request says which kinds of
   * things these are. Checks count as their service, or else as their node. It is enforced where rows are read and commands are applied;
   * `launcher/test/permissions.slow.int.test.ts` asks each operation with and without it. @default nothing
   */
  readonly needs?: readonly Need[] | 'varies';
  /** The response continues until the client disconnects. The generated tests revoke a token during it. */
  readonly isStream?: boolean;
  readonly query?: readonly (SharedName | Parameter)[];
  readonly body?: Content;
  /** The body of a 200. Without it, the answer is empty. */
  readonly answer?: Content;
  /** Answers with other status codes that are not error texts. */
  readonly others?: Readonly<Record<number, { readonly description: string; readonly content?: Content }>>;
}

/**
 * Operations by method and path. In braces: parts of the path, the last of which can contain slashes. Everybody names an operation by this
 * text, which the compiler checks: handlers, the command line, the web UI and the client.
 */
export type Operations = Readonly<Record<`${Method} /${string}`, Operation>>;

/** The operations of an area. What they have in common can stand before them. */
export function operations<const Of extends Operations>(of: Of): Of;
export function operations<const Of extends Operations>(common: Reach, of: Of): Of;
export function operations(common: Reach | Operations, of?: Operations): Operations {
  if (of === undefined) return common as Operations;
  return Object.fromEntries(Object.entries(of).map(([name, one]) => [name, { ...common, ...one }]));
}

export const json = <T>(of: JsonSchema<T>): { readonly 'application/json': JsonSchema<T> } => ({
  'application/json': of,
});
export const text = { 'text/plain': schema.string };
export const binary = <const Type extends string>(mediaType: Type): { readonly [Name in Type]: JsonSchema } =>
  ({ [mediaType]: schema.any }) as { readonly [Name in Type]: JsonSchema };

declare const plain: unique symbol;
declare const other: unique symbol;
/** JSON that depends on the parameters. For the compiler only. */
export interface ByParameter<Plain, Other> {
  readonly [plain]: Plain;
  readonly [other]: Other;
}

/** An answer that is another one with some parameters: `others` has their names. */
export function jsonByParameter<Plain, const Others extends Readonly<Record<string, JsonSchema>>>(
  usual: JsonSchema<Plain>,
  others: Others,
): { readonly 'application/json': JsonSchema<ByParameter<Plain, { [Name in keyof Others]: JsonOf<Others[Name]> }>> } {
  return json(schema.anyOf(usual, ...new Set(Object.values(others))) as JsonSchema as JsonSchema<never>);
}

type WithParameters<T, Given> =
  T extends ByParameter<infer Plain, infer Other>
    ? [keyof Given & keyof Other] extends [never]
      ? Plain
      : Other[keyof Given & keyof Other]
    : T;

/** The JSON that an operation answers with. `Given` are the parameters of the request, where the answer depends on them. */
export type AnswerOf<O, Given = unknown> = O extends {
  readonly answer: { readonly 'application/json': JsonSchema<infer T> };
}
  ? WithParameters<T, Given>
  : undefined;

/** What it reads: JSON or bytes. */
export type BodyOf<O> = O extends { readonly body: { readonly 'application/json': infer S } }
  ? JsonOf<S>
  : O extends { readonly body: Content }
    ? Uint8Array
    : never;

type Names<Path extends string> = Path extends `${string}{${infer Name}}${infer Rest}` ? Name | Names<Rest> : never;
/** The parts of the path in braces. */
export type PathOf<Name extends string> = { readonly [Part in Names<Name>]: string };

type Given<P> = P extends keyof SharedParameters ? SharedParameters[P] : P;
type Listed<O> = O extends { readonly query: readonly (infer P)[] } ? Extract<Given<P>, Parameter> : never;
type IsRequired = { readonly required: true };
/** Numbers and switches can also be given as text. */
type Written<T> = [T] extends [string] ? T : T | (T extends number ? bigint : never) | string;
type ValueOf<P> =
  P extends Parameter<string, infer T> ? ([T] extends [readonly (infer One)[]] ? One | T : Written<T>) : never;
/** The parameters in the query. */
export type QueryOf<O> = {
  readonly [P in Extract<Listed<O>, IsRequired> as P['name']]: ValueOf<P>;
} & { readonly [P in Exclude<Listed<O>, IsRequired> as P['name']]?: ValueOf<P> };
