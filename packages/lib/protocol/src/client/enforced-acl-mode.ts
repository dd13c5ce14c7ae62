import { aclModeNamed, type AclMode } from '@tribune/model';
import type { StateApi } from '../api/state';

type Server = Pick<StateApi, 'stats' | 'feed'>;

/** `enabled`: the server has ACLs, but cannot name its default policy yet. */
export type EnforcedAclMode = AclMode | 'enabled';

/** Asks a server which ACL mode it enforces. That needs neither a token nor a leader. */
export async function enforcedAclMode(server: Server): Promise<EnforcedAclMode> {
  const { acl, consul } = await server.stats();
  if (consul?.acl === 'disabled') return 'disabled';
  return aclModeNamed(acl?.mode ?? (await defaultPolicyInFeed(server).catch(() => undefined))) ?? 'enabled';
}

/** A server of cluster level 8 names its default policy only here, and only once it can check tokens. */
async function defaultPolicyInFeed(server: Server): Promise<string | undefined> {
  const feed = server.feed(new AbortController().signal);
  try {
    feed.send({ kind: 'await', revision: 0 });
    for await (const event of feed) if (event.kind === 'progress') return event.defaultPolicy;
    return undefined;
  } finally {
    feed.close();
  }
}
