import { schema } from '../description/json-schema';
import { withTenantsOnly } from '../tenancy/fields';
import { quoteGo } from '../text/quote-go';
import { parseTime } from '../text/rfc3339';
import {
  bool,
  described,
  index,
  list,
  maybe,
  omitEmpty,
  omitting,
  optional,
  Problem,
  readableDuration,
  record,
  scalar,
  text,
  type Type,
} from '../type';

const indexes = { CreateIndex: index, ModifyIndex: index };
/** ACL objects name their tenant in these members. */
export const owner = { Partition: withTenantsOnly(maybe(text)), Namespace: withTenantsOnly(maybe(text)) };
const HASHED = { goName: 'struct { Hash string; *structs.Alias }' };

/** The zero value of a time in Go: none. */
const NO_TIME = '0001-01-01T00:00:00Z';

/** A time as text in the form of RFC 3339; '' for none. */
const time: Type<string, string> = scalar('time.Time', '', {
  schema: schema.described('In the form of RFC 3339', schema.string),
  printedSchema: schema.string,
  selector: { kind: 'string' },
  exact(given) {
    if (given === NO_TIME) return '';
    if (typeof given !== 'string') return undefined;
    return parseTime(given) === undefined
      ? new Problem(`parsing time ${quoteGo(given)}: not in the form 2006-01-02T15:04:05Z07:00`)
      : given;
  },
});

const linksTo = (name: string) => list(record(name, { ID: text, Name: text }, { documented: { title: 'AclLink' } }));
const datacenters = omitEmpty(list(text));

export const templateVariables = record('ACLTemplatedPolicyVariables', { name: omitEmpty(text) });

/** What tokens and roles get their rights from. */
const privileges = {
  ServiceIdentities: list(record('ACLServiceIdentity', { ServiceName: text, Datacenters: datacenters })),
  NodeIdentities: list(record('ACLNodeIdentity', { NodeName: text, Datacenter: text })),
  TemplatedPolicies: list(
    record('ACLTemplatedPolicy', {
      TemplateID: omitEmpty(text),
      TemplateName: text,
      TemplateVariables: optional(templateVariables),
      Datacenters: datacenters,
    }),
  ),
};

const policyFields = {
  ID: text,
  Name: text,
  Description: text,
  Rules: text,
  Datacenters: list(text),
  BlocksIgnored: withTenantsOnly(
    maybe(
      described(
        'Its partition and namespace blocks were written before tenancy was enabled, and have no effect until the rules are edited',
        bool,
      ),
    ),
  ),
  Hash: text,
  ...owner,
  ...indexes,
};
const { Rules: _rules, BlocksIgnored: _ignored, ...summaryFields } = policyFields;

export const policyRecord = record('ACLPolicy', omitting(policyFields, 'Datacenters'), {
  documented: { title: 'AclPolicy', last: ['Rules'] },
});
/** In lists, policies have no rules. */
export const policySummaryRecord = record('ACLPolicy', summaryFields, { documented: { last: ['Datacenters'] } });
export const givenPolicy = record('.Alias', policyFields, HASHED);

const roleFields = {
  ID: text,
  Name: text,
  Description: text,
  Policies: linksTo('ACLRolePolicyLink'),
  ...privileges,
  Hash: text,
  ...owner,
  ...indexes,
};
const PRIVILEGES = ['Policies', 'ServiceIdentities', 'NodeIdentities', 'TemplatedPolicies'] as const;

export const roleRecord = record('ACLRole', omitting(roleFields, ...PRIVILEGES), { documented: { title: 'AclRole' } });
export const givenRole = record('.Alias', roleFields, HASHED);

const tokenFields = {
  Name: text,
  AccessorID: text,
  SecretID: described('`<hidden>` for tokens that may only read', text),
  Description: text,
  Policies: linksTo('ACLTokenPolicyLink'),
  Roles: linksTo('ACLTokenRoleLink'),
  ...privileges,
  Local: bool,
  AuthMethod: text,
  AuthMethodNamespace: withTenantsOnly(maybe(text)),
  ExpirationTime: time,
};
const created = { CreateTime: time, Hash: text, ...owner, ...indexes };
const OMITTED = [...PRIVILEGES, 'Name', 'Roles', 'AuthMethod', 'ExpirationTime'] as const;
const tokenMembers = { ...omitting(tokenFields, ...OMITTED), ...created };

export const tokenRecord = record('ACLToken', tokenMembers, { documented: { title: 'AclToken', last: OMITTED } });
export const givenToken = record(
  '.Alias',
  { ...tokenFields, ExpirationTTL: readableDuration, ...created },
  { goName: 'struct { ExpirationTTL interface {}; Hash string; *structs.Alias }' },
);

/** In the answer of `bootstrap`, where it has its secret also under an older name. */
export const firstTokenRecord = record('ACLToken', { ID: text, ...tokenMembers }, { documented: { last: OMITTED } });
