import type { Tenant } from '@tribune/tenancy';
import type { Topic } from '@tribune/protocol';
import type { Authorizer } from '../authorizer';
import { may, toRead } from './requirement';

/**
 * Returns whether a token may read the name of a topic. A client agent gets no other topic for it, even without rows, or the latency
 * of a response would tell whether it has some.
 */
export function canReadTopicName(authorizer: Authorizer, topic: Topic): boolean {
  if (topic.kind === 'kvPrefix') return may(authorizer, toRead.key(topic.prefix));
  if (topic.kind === 'service') return may(authorizer, toRead.service(topic.service));
  return topic.kind !== 'node' || may(authorizer, toRead.node(topic.node));
}

/** Whether a list of services or nodes can have any row for this token. */
export const readsPartOfCatalog = (authorizer: Authorizer, tenant?: Tenant): boolean =>
  authorizer.allowsAny('service', 'read', tenant) || authorizer.allowsAny('node', 'read', tenant);
