import type { HttpClient } from '@tribune/agent-client/http-client';
import { queryKv } from '../kv/get';

/** Returns a warning if a rule with these `Keys` applies to no existing key, which usually is a typo. */
export async function keyRuleWarning(client: HttpClient, keys: string): Promise<string | undefined> {
  const found = keys.startsWith('/') ? [] : await keysStartingWith(client, keys);
  if (!found || (keys.endsWith('/') ? found.length > 0 : found.includes(keys))) return undefined;
  const warning = `The rule applies to no key that this token can read: Keys is ${JSON.stringify(keys)}.`;
  const folder = `${keys.replace(/^\/+|[/*]+$/g, '')}/`;
  return folder === keys ? warning : `${warning} For all keys under a prefix, write ${JSON.stringify(folder)}.`;
}

/** Returns undefined if the keys cannot be listed: the rule is written nevertheless. */
function keysStartingWith(client: HttpClient, key: string): Promise<readonly string[] | undefined> {
  return queryKv(client, { key, keys: true, separator: '/' }).then(
    (keys) => keys ?? [],
    () => undefined,
  );
}
