import type { Type } from '@tribune/http-api';

export type TenantMember = 'Partition' | 'Namespace';
export type Fields = Readonly<Record<string, unknown>>;

/** How a record inside an entry names a service or another entry. */
export interface ReferenceRule {
  /** An empty `Service` means the entry's own name. An empty `Name` means nothing. */
  readonly field: 'Name' | 'Service';
  readonly members: readonly TenantMember[];
  /** Responses fill in the members that a client has left out, except for these references. */
  readonly isShownAsGiven?: boolean;
  /** It cannot lead out of the entry's partition. */
  readonly staysInPartition?: boolean;
  /** Its namespace can be `*` if its name is. */
  readonly allowsAnyNamespace?: boolean;
}

export const TENANT_MEMBERS: readonly TenantMember[] = ['Partition', 'Namespace'];

const BY_NAME: ReferenceRule = { field: 'Name', members: TENANT_MEMBERS };
const IN_PARTITION: ReferenceRule = { field: 'Name', members: ['Namespace'] };
const AS_GIVEN: ReferenceRule = { field: 'Service', members: TENANT_MEMBERS, isShownAsGiven: true };

/** The keys are the names of the records in Go. */
const RULES: ReadonlyMap<string, ReferenceRule> = new Map(
  Object.entries<ReferenceRule>({
    SourceIntention: { ...BY_NAME, allowsAnyNamespace: true },
    ExportedService: { ...IN_PARTITION, allowsAnyNamespace: true },
    LinkedService: IN_PARTITION,
    IngressService: BY_NAME,
    UpstreamConfig: BY_NAME,
    HTTPService: BY_NAME,
    TCPService: BY_NAME,
    ResourceReference: { ...BY_NAME, staysInPartition: true },
    ServiceRouteDestination: { field: 'Service', members: TENANT_MEMBERS },
    ServiceSplit: AS_GIVEN,
    ServiceResolverRedirect: AS_GIVEN,
    ServiceResolverFailover: { ...AS_GIVEN, members: ['Namespace'] },
    ServiceResolverFailoverTarget: AS_GIVEN,
  }).map(([name, rule]) => [`structs.${name}`, rule]),
);

export const referenceRule = (goName: string): ReferenceRule | undefined => RULES.get(goName);

/** It gets a reference of the value, and returns what replaces `part`, the same reference in the copy. */
type Visit = (reference: Fields, rule: ReferenceRule, part: Fields) => Fields;

/** Returns `shape` with other references. `shape` is `value` itself or its printed form. */
export function mapReferences(type: Type<unknown>, value: unknown, shape: unknown, visit: Visit): unknown {
  if (typeof shape !== 'object' || shape === null || !value) return shape;
  const { container, members } = type;
  const inner = (of: Type<unknown>, key: string | number): unknown =>
    mapReferences(of, (value as Fields)[key], (shape as Fields)[key], visit);
  if (container?.kind === 'pointer') return mapReferences(container.of, value, shape, visit);
  if (container?.kind === 'list') return (shape as readonly unknown[]).map((_, at) => inner(container.of, at));
  if (container) return Object.fromEntries(Object.keys(shape).map((key) => [key, inner(container.of, key)]));
  if (!members) return shape;
  const copy: Record<string, unknown> = { ...shape };
  for (const member of members) if (member.name in copy) copy[member.name] = inner(member.type, member.name);
  const rule = referenceRule(type.goName);
  return rule ? visit(value as Fields, rule, copy) : copy;
}
