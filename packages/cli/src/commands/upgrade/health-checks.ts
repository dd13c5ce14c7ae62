/** The changes that show in the checks of an agent, and in those of the catalog. */
import {
  externalDefinitionFrom,
  isLeasedNode,
  leasedDefinitionFrom,
  secretMasker,
  withoutCredentials,
  type CheckDefinition,
  type HealthCheck,
} from '@tribune/model';
import { localName } from '@tribune/tenancy';
import { about, type Change, type Inspected } from './change';
import { isServer } from './running';

/** A host can also be named `dns`, and then a port follows. */
const RESOLVER_PREFIX = /^(dns|ipv4|ipv6|unix):(?!\d+(\/|$))/;

const checksWhere =
  (holds: (check: CheckDefinition) => boolean, effect: string) =>
  (inspected: Inspected): readonly string[] =>
    about(definitionsOf(inspected).filter(holds).map(nameOf), effect);

export const HEALTH_CHECKS: readonly Change[] = [
  {
    name: 'registered-checks',
    find: ({ local }) =>
      local?.unread === undefined
        ? []
        : [`The checks in data_dir cannot be read: ${local.unread}. Run this as the agent's user, or as root.`],
  },
  {
    name: 'thresholds',
    note: checksWhere(
      ({ status, successBeforePassing, failuresBeforeCritical }) =>
        (status === 'passing' ? failuresBeforeCritical : successBeforePassing) > 1,
      'When these checks are registered anew, their first result will no longer decide their status',
    ),
  },
  {
    name: 'check-protocols',
    note: checksWhere(
      ({ http, grpc, tlsServerName }) => /^https:/i.test(http) || (grpc !== '' && tlsServerName !== ''),
      'These checks will use HTTP/2 if their target offers it, or send tls_server_name as the authority of gRPC',
    ),
  },
  {
    name: 'grpc-targets',
    find: checksWhere(
      ({ grpc }) => RESOLVER_PREFIX.test(grpc),
      'These gRPC checks will fail, unless their target is host:port without a prefix',
    ),
  },
  { name: 'masked-checks', note: maskedChecks },
  { name: 'repeated-credentials', note: repeatedCredentials },
];

/** The catalog has the definitions of the checks that servers run, but not those of agents. */
const definitionsOf = ({ local, view }: Inspected): readonly CheckDefinition[] => [
  ...(local?.checks ?? []),
  ...[...view.tables.checks.rows()].flatMap(definitionIn),
];

function definitionIn({ node, checkId, definition }: HealthCheck): readonly CheckDefinition[] {
  const read = isLeasedNode(node) ? leasedDefinitionFrom(definition, checkId) : externalDefinitionFrom(definition);
  return typeof read === 'object' ? [{ ...read, checkId }] : [];
}

/** A check inside of a service's definition needs neither an ID nor a name. */
const nameOf = ({ checkId, name, serviceId }: CheckDefinition): string =>
  localName(checkId) ? checkId : name || `service:${localName(serviceId)}`;

function maskedChecks({ running, view }: Inspected): readonly string[] {
  if (!running.members.some((member) => isServer(member) && member.tags.acls === '1')) return [];
  const masked = [...view.tables.checks.rows()].filter((check) => withoutCredentials(check) !== check);
  return about(
    masked.map(({ checkId }) => checkId),
    'Only tokens that may write these checks will get their headers, body and whole URL',
  );
}

function repeatedCredentials({ local, view }: Inspected): readonly string[] {
  const node = local?.config?.nodeName.toLowerCase();
  const maskers = (local?.checks ?? [])
    .filter(({ header, body }) => body !== '' || Object.keys(header).length > 0)
    .map(({ header, body }) => secretMasker({ url: '', header, body }));
  const repeating = [...view.tables.checks.rows()]
    .filter((check) => localName(check.node).toLowerCase() === node)
    .filter(({ output }) => maskers.some((mask) => mask(output) !== output));
  return about(
    repeating.map(({ checkId }) => checkId),
    'The history keeps outputs that repeat a header or the body of these checks. Replace their credentials after the upgrade',
  );
}
