import type { Mismatch } from './mismatches';

/** A deliberate difference. */
export interface Explanation {
  /** The heading and the words under which the compatibility page lists it. */
  readonly section: string;
  readonly words: string;
  readonly applies: (mismatch: Mismatch) => boolean;
}

const isAt = ({ question }: Mismatch, path: string): boolean =>
  question.kind === 'http' && question.address.path.startsWith(path);

const hasStatuses = ({ record, consul, tribune }: Mismatch, ofConsul: string, ofTribune: string): boolean =>
  record === undefined && consul === ofConsul && tribune === ofTribune;

const isOnlyIn = ({ fields }: Mismatch, names: RegExp): boolean =>
  fields.length > 0 && fields.every((field) => names.test(field));

const nodeOf = (record: unknown): string => String((record as { readonly Node: unknown }).Node).toLowerCase();

export const EXPLANATIONS: readonly Explanation[] = [
  {
    section: 'HTTP API',
    words: '`Hash` of configuration entries and intentions',
    applies: (one) => (isAt(one, '/v1/config/') || isAt(one, '/v1/connect/intentions')) && isOnlyIn(one, /^Hash$/),
  },
  {
    section: 'HTTP API',
    words: 'the indexes and `ServiceKind` in `/v1/catalog/gateway-services`',
    applies: (one) =>
      isAt(one, '/v1/catalog/gateway-services/') && isOnlyIn(one, /^(CreateIndex|ModifyIndex|ServiceKind)$/),
  },
  {
    section: 'HTTP API',
    words: "the services that a gateway's wildcard lists in `/v1/catalog/gateway-services`",
    applies: (one) =>
      isAt(one, '/v1/catalog/gateway-services/') &&
      !one.tribune &&
      (one.consul as { FromWildcard?: boolean }).FromWildcard === true,
  },
  {
    section: 'HTTP API',
    words: "an instance that spells its node's name in different case",
    applies: (one) =>
      isAt(one, '/v1/catalog/service/') && isOnlyIn(one, /^Node$/) && nodeOf(one.consul) === nodeOf(one.tribune),
  },
  {
    section: 'DNS',
    words: '`connect`, `ingress` and `virtual` names of a service that the token may not read',
    applies: (one) =>
      one.question.kind === 'dns' &&
      /\.(connect|ingress|virtual)\./.test(one.question.name) &&
      ['NXDOMAIN', 'NODATA'].some((status) => hasStatuses(one, 'SERVFAIL', status)),
  },
  {
    section: 'Service mesh',
    words: '`/v1/health/connect/<service>` without permission to read the service',
    applies: (one) => isAt(one, '/v1/health/connect/') && hasStatuses(one, '403', '200'),
  },
  {
    section: 'Consul 2.0 and 2.1',
    words: "a root certificate's `DaysRemaining`",
    applies: (one) => isAt(one, '/v1/connect/ca/roots') && isOnlyIn(one, /^DaysRemaining$/),
  },
  {
    section: 'Certificate authority',
    words: "the root's `IntermediateCerts` in a secondary",
    applies: (one) => isAt(one, '/v1/connect/ca/roots') && isOnlyIn(one, /^(DaysRemaining|IntermediateCerts)$/),
  },
];

export const explanationOf = (mismatch: Mismatch): Explanation | undefined =>
  EXPLANATIONS.find(({ applies }) => applies(mismatch));
