import { addressOf } from '@tribune/http-api/address';
import type { HttpClient } from '../../http/http-client';
import { parseJson } from '../../json/exact-json';

/** Returns a warning if a rule with these `Keys` applies to no existing key, which usually is a typo. */
export async function keyRuleWarning(client: HttpClient, keys: string): Promise<string | undefined> {
  const found = keys.startsWith('/') ? [] : await keysStartingWith(client, keys);
  if (!found || (keys.endsWith('/') ? found.length > 0 : found.includes(keys))) return undefined;
  const warning = `The rule applies to no key that this token can read: Keys is ${JSON.stringify(keys)}.`;
  const folder = `${keys.replace(/^\/+|[/*]+$/g, '')}/`;
  return folder === keys ? warning : `${warning} For all keys of a folder, write ${JSON.stringify(folder)}.`;
}

/** Returns undefined if the keys cannot be listed: the rule is written nevertheless. */
async function keysStartingWith(client: HttpClient, key: string): Promise<readonly string[] | undefined> {
  const address = addressOf('GET /v1/kv/{key}', { key, keys: true, separator: '/' });
  const response = await client.request({ ...address, accepts: [404] }).catch(() => undefined);
  return response && (response.status === 404 ? [] : (parseJson(response.body.toString()) as string[]));
}
