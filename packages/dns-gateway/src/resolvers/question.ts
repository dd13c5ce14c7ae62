import { isWithin, labelsOf, type Name } from '../wire/name';

export interface Question {
  readonly name: Name;
  readonly type: number;
}

/** A question inside one of the domains we serve. */
export interface DomainQuestion extends Question {
  /** Labels in front of the domain, in lower case. */
  readonly labels: readonly string[];
  /** The domain as asked: answers stay in it. */
  readonly domain: Name;
}

/** The labels before the domain; of two domains that fit, the longer. undefined for a foreign name. */
export function inDomains({ name, type }: Question, domains: readonly Name[]): DomainQuestion | undefined {
  let best: Name | undefined;
  for (const domain of domains) if (isWithin(name, domain) && domain.length > (best?.length ?? 0)) best = domain;
  if (!best) return undefined;
  const start = name.length - best.length;
  const labels = labelsOf(Buffer.concat([name.subarray(0, start), Buffer.of(0)])).map((label) => label.toLowerCase());
  return { name, type, labels, domain: name.subarray(start) };
}

/** What the labels between the kind of name and the domain say. */
export interface Locality {
  readonly datacenter?: string;
  readonly peer?: string;
  /** Of an instance with several named ports; SRV only. */
  readonly port?: string;
  readonly namespace?: string;
  readonly partition?: string;
  readonly samenessGroup?: string;
}

const PLAIN_LABELS = { dc: 'datacenter', peer: 'peer', port: 'port' } as const;
const TENANT_LABELS = { ns: 'namespace', ap: 'partition', sg: 'samenessGroup' } as const;
const LOCALITY_LABELS = { ...PLAIN_LABELS, ...TENANT_LABELS };
const PAIRS_MAX = { plain: 3, withTenants: 6 };

export const isTenantLabel = (label = ''): boolean => Object.hasOwn(TENANT_LABELS, label);

export const isLocalityLabel = (label: string, hasTenants: boolean): label is keyof typeof LOCALITY_LABELS =>
  Object.hasOwn(hasTenants ? LOCALITY_LABELS : PLAIN_LABELS, label);

/**
 * Reads `<datacenter>`, or pairs like `<datacenter>.dc` and `<name>.port`. With tenants it also reads `<namespace>.<datacenter>`. The result is
 * undefined for anything else.
 */
export function parseLocality(labels: readonly string[], hasTenants = false): Locality | undefined {
  if (labels.length === 1) return { datacenter: labels[0]! };
  if (hasTenants && labels.length === 2 && !isLocalityLabel(labels[1]!, true))
    return { namespace: labels[0]!, datacenter: labels[1] };
  if (labels.length % 2 === 1 || labels.length > 2 * (hasTenants ? PAIRS_MAX.withTenants : PAIRS_MAX.plain))
    return undefined;
  const locality: { -readonly [part in keyof Locality]: string } = {};
  for (let i = 0; i < labels.length; i += 2) {
    const label = labels[i + 1]!;
    if (!isLocalityLabel(label, hasTenants)) return undefined;
    locality[LOCALITY_LABELS[label]] = labels[i]!;
  }
  return locality;
}

/** Which instances a name below `service` (or an RFC 2782 name) asks for. */
export interface ServiceLookup {
  readonly service: string;
  /** '' for all. */
  readonly tag: string;
}

/**
 * `_web._tcp` and `_web._blue` are RFC 2782 names, the second label being a tag unless it is `tcp`. Otherwise the last
 * label is the service and everything before it one tag, dots and all.
 */
export function parseServiceName(labels: readonly string[]): ServiceLookup | undefined {
  if (labels.length === 0) return undefined;
  const [first, second] = labels as [string, string | undefined];
  if (labels.length === 2 && first.startsWith('_') && second?.startsWith('_')) {
    const tag = second.slice(1);
    return { service: first.slice(1), tag: tag.toLowerCase() === 'tcp' ? '' : tag };
  }
  return { service: labels.at(-1)!, tag: labels.slice(0, -1).join('.') };
}
