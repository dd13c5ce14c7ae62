import type { LoadBalancer } from '@tribune/config-entry';
import { seconds, type Message } from '../message';

type HashPolicy = NonNullable<LoadBalancer['HashPolicies']>[number];

/** What decides which instance a request goes to, where the same client should always reach the same one. */
export function hashPolicies(balancer: LoadBalancer | null): Message {
  const policies = balancer?.HashPolicies;
  return policies?.length ? { hashPolicy: policies.map(hashPolicy) } : {};
}

const hashPolicy = (policy: HashPolicy): Message => ({ ...hashed(policy), terminal: policy.Terminal || undefined });

function hashed({ SourceIP, Field, FieldValue, CookieConfig }: HashPolicy): Message {
  if (SourceIP) return { connectionProperties: { sourceIp: true } };
  if (Field === 'header') return { header: { headerName: FieldValue } };
  if (Field === 'query_parameter') return { queryParameter: { name: FieldValue } };
  const { Path = '', TTL = 0, Session = false } = CookieConfig ?? {};
  // A lifetime of 0 is that of the session; without one, Envoy sets no cookie.
  return { cookie: { name: FieldValue, path: Path || undefined, ttl: TTL > 0 || Session ? seconds(TTL) : undefined } };
}
