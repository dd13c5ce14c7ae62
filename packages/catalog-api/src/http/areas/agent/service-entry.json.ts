import { agentServiceRecord } from '@tribune/http-api';
import type { LocalService } from '@tribune/protocol';

/** Kinds for which the agent includes `Proxy`. */
const PROXY_KINDS = ['connect-proxy', 'mesh-gateway', 'terminating-gateway', 'ingress-gateway', 'api-gateway'];

/** One entry of `/v1/agent/services`. */
export function serviceEntryJson(
  service: LocalService['service'],
  datacenter: string,
  hasTenants: boolean,
  contentHash?: string,
): object {
  const proxy = PROXY_KINDS.includes(service.kind) ? (service.proxy ?? {}) : null;
  return agentServiceRecord.print({ ...service, proxy, datacenter, contentHash }, hasTenants);
}
