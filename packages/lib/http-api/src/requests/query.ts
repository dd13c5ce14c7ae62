import { DEFAULT_NAME } from '@tribune/tenancy';
import { bool, int, list, map, maybe, named, record, safeUint64, text, type Type, type ValueOf } from '../type';
import { withTenantsOnly } from '../tenancy/fields';

const tenantPart = withTenantsOnly(maybe(text));
const ownPart: Type<string | undefined, string, string | undefined> = {
  ...tenantPart,
  print: (name) => name || DEFAULT_NAME,
};

/** The parts of a tenant that a target does not name are those of its query. */
const failoverTarget = record('QueryFailoverTarget', {
  Peer: text,
  Datacenter: text,
  Partition: tenantPart,
  Namespace: tenantPart,
});

/** Which instances a query selects. */
export const serviceQuery = record('ServiceQuery', {
  Service: text,
  SamenessGroup: text,
  Failover: record('QueryFailoverOptions', {
    NearestN: int,
    Datacenters: list(text),
    Targets: list(failoverTarget),
  }),
  OnlyPassing: bool,
  IgnoreCheckIDs: list(named('types.CheckID')),
  Near: text,
  Tags: list(text),
  NodeMeta: map(text),
  ServiceMeta: map(text),
  Connect: bool,
  Peer: text,
  Partition: ownPart,
  Namespace: ownPart,
});

/** A prepared query as clients send it; the order is that of answers. */
export const preparedQuery = record('PreparedQuery', {
  ID: text,
  Name: text,
  Session: text,
  Token: text,
  Template: record('QueryTemplateOptions', { Type: text, Regexp: text, RemoveEmptyTags: bool }),
  Service: serviceQuery,
  DNS: record('QueryDNSOptions', { TTL: text }),
  CreateIndex: safeUint64,
  ModifyIndex: safeUint64,
});

export type PreparedQuery = Omit<ValueOf<typeof preparedQuery>, 'CreateIndex' | 'ModifyIndex'>;
export type ServiceQuery = PreparedQuery['Service'];
