import { DEFAULT_TENANT, type Tenant } from '@tribune/tenancy';
import { schema } from '../description/json-schema';
import { localText, namespaceField, partitionField } from '../tenancy/fields';
import { goDurationProblem, parseGoDuration } from '../text/go-duration';
import {
  as,
  described,
  initially,
  int,
  list,
  named,
  numberText,
  oneOf,
  preset,
  Problem,
  record,
  scalar,
  text,
  type Type,
  type ValueOf,
} from '../type';
import { indexes } from './parts';

/** As in Consul, a shorter delay is in seconds, otherwise in nanoseconds. */
const NANOSECONDS_MIN = 1_000;
const LOCK_DELAY_DEFAULT_NS = 15e9;

const delayOf = (ns: number): number => (Math.abs(ns) < NANOSECONDS_MIN ? ns * 1e9 : ns);

/** Duration text, or a number of seconds or nanoseconds; other JSON types mean no delay. */
const lockDelay: Type<number, string | number> = scalar('interface {}', LOCK_DELAY_DEFAULT_NS, {
  schema: schema.described('Such as `15s`; or a number: seconds below a thousand, else nanoseconds', schema.duration),
  exact(given) {
    const literal = numberText(given);
    if (literal !== undefined) return delayOf(Math.trunc(Number(literal)));
    if (typeof given !== 'string') return 0;
    const ns = parseGoDuration(given);
    return ns === undefined ? new Problem(goDurationProblem(given)) : delayOf(ns);
  },
});

/** A session has its tenant in a field of its own, not in a name. */
const fromTenant = <Member extends object>(member: Member, part: keyof Tenant): Member => ({
  ...member,
  print: (tenant: Tenant = DEFAULT_TENANT) => tenant[part],
});

const fields = {
  ID: as('id', text),
  Name: as('name', text),
  Node: as('node', localText),
  LockDelay: as('lockDelayNs', described('Nanoseconds', int)),
  Behavior: as('behavior', oneOf('release', 'delete')),
  TTL: as('ttl', text),
  NodeChecks: as('nodeChecks', list(localText)),
  ServiceChecks: as(
    'serviceChecks',
    list(record('ServiceCheck', { ID: as('id', localText), Namespace: as('namespace', text) })),
  ),
  Partition: fromTenant(partitionField('tenant'), 'partition'),
  Namespace: fromTenant(namespaceField('tenant'), 'namespace'),
};

/** A session, which can hold locks. */
export const sessionRecord = record('Session', { ...fields, ...indexes }, { documented: { title: 'Session' } });

const given = {
  ...fields,
  LockDelay: as('lockDelayNs', lockDelay),
  Behavior: as('behavior', named('structs.SessionBehavior')),
  /** Name of `NodeChecks` before Consul 1.7. */
  Checks: as('olderChecks', list(named('types.CheckID'))),
  ...indexes,
};
const GO_NAME = { goName: 'struct { LockDelay interface {}; *structs.Alias }' };

export const sessionRequest = record('', given, GO_NAME);

/** A request to create a session: without `Node` on this one, without checks bound to `ownCheck`. */
export const newSession = (node: string, ownCheck: string): typeof sessionRequest =>
  record(
    '',
    {
      ...given,
      Node: as('node', preset(text, node)),
      NodeChecks: as('nodeChecks', initially(fields.NodeChecks, [ownCheck])),
      Checks: as('olderChecks', initially(given.Checks, [ownCheck])),
    },
    GO_NAME,
  );
export type SessionRequest = ValueOf<typeof sessionRequest>;
