import type { StoredName } from '@tribune/tenancy';
import { AccessError, denied } from '../access-error';
import type { Grant } from '../grant';
import { toWrite, may } from './requirement';

/** `envoy_public_listener_json`, `envoy_bootstrap_json_tpl` and the like, without underscores. Like Go's programs, it takes `ſ` for `s`. */
const RAW = /^envoy[a-z]*json(tpl)?$/iu;
const EXTENSIONS: ReadonlySet<unknown> = new Set(['builtin/lua', 'builtin/wasm']);
/** Deeper objects are no settings of Envoy. */
const DEPTH_MAX = 16;

/**
 * Code or configuration of one's own in Envoy can do everything that the proxy can, whatever intentions say. So it needs
 * `mesh:write` besides the permission for the service.
 *
 * @param settings a proxy as it is registered, or the configuration entry of a service
 * @param service its qualified name, which tells the partition
 */
export function enforceEnvoyCode(grant: Grant, settings: unknown, service: StoredName): void {
  const { authorizer } = grant;
  const needed = toWrite.mesh(service);
  if (authorizer.servicesConfigureEnvoy || may(authorizer, needed)) return;
  const found = envoyCodeIn(settings);
  if (found === undefined) return;
  const { message } = denied(grant, needed);
  throw new AccessError({ code: 'DENIED' }, `${message} (${found} can change everything in Envoy)`);
}

/** What puts code or configuration into Envoy; undefined for nothing. Keys count in all spellings that Envoy's settings are read in. */
export function envoyCodeIn(value: unknown, depth = 0): string | undefined {
  if (typeof value !== 'object' || value === null || depth > DEPTH_MAX) return undefined;
  for (const [key, member] of Object.entries(value)) {
    if (key === 'Name' && EXTENSIONS.has(member)) return String(member);
    if (member && RAW.test(key.replaceAll('_', ''))) return key;
    const found = envoyCodeIn(member, depth + 1);
    if (found !== undefined) return found;
  }
  return undefined;
}
