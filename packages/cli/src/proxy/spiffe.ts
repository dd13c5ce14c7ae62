// Not from the index of the package: that loads gRPC, and each sidecar is a process.
import type { Tenancy } from '@tribune/agent-client/tenancy';
import { readIdentity } from '@tribune/model/identity';

/** An instance's service, as its certificate names it. */
export interface Identified extends Tenancy {
  readonly service: string;
  readonly datacenter: string;
}

/** Names as Node writes them: `DNS:a.example, URI:spiffe://…`, with quotes around one that has a comma. */
const NAME = /([\w ]+):("(?:[^"\\]|\\.)*"|[^,"]*)(?:, |$)/gy;

/** The first URI of a certificate. Those of services have one, and no other name. */
export const uriOf = ({ subjectAltName = '' }: { readonly subjectAltName?: string }): string | undefined =>
  [...subjectAltName.matchAll(NAME)].find(([, type]) => type === 'URI')?.[2];

/**
 * Whether this is the identity of an instance of the service, in any trust domain: the roots prove that one, and it changes
 * when services move to another cluster.
 */
export function isIdentityOf(uri: string, expected: Identified): boolean {
  const found = readIdentity(uri.toLowerCase());
  if (found?.kind !== 'service') return false;
  const { service, datacenter, Namespace = 'default', Partition = 'default' } = expected;
  const pairs = [
    [found.name, service],
    [found.datacenter, datacenter],
    [found.namespace, Namespace],
    [found.partition, Partition],
  ] as const;
  return pairs.every(([actual, wanted]) => actual.toLowerCase() === wanted.toLowerCase());
}
