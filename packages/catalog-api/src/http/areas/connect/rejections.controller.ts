import { Controller } from '@nestjs/common';
import { PROXY_REJECTION, type ProxyRejection } from '@tribune/model';
import { entries, type ReadTables } from '@tribune/state-store';
import { isInTenant, localName, type Tenant } from '@tribune/tenancy';
import type { Evaluated } from '../../answers/content';
import { FILTERED } from '../../answers/read-access';
import { Reads } from '../../answers/reads';
import type { Call } from '../../call';
import type { Answering } from '../../reply';
import { Serves } from '../../route';

const TOPICS = [{ kind: 'entries', of: PROXY_REJECTION }, { kind: 'catalog' }] as const;

/** What Envoy proxies have rejected of their configuration, and why. Consul says it in its log only. */
@Controller()
export class RejectionsController {
  constructor(private readonly reads: Reads) {}

  @Serves('GET /v1/connect/rejections')
  list(call: Call): Answering | Promise<Answering> {
    return this.reads.serve(call, {
      topics: TOPICS,
      access: FILTERED,
      family: 'discovery',
      evaluate: (tables) => evaluate(tables, call.tenant),
    });
  }
}

function evaluate(tables: ReadTables, tenant: Tenant): Evaluated {
  const { index, watch, value } = entries(tables, PROXY_REJECTION);
  const items = value
    .map((row) => JSON.parse(row.value) as ProxyRejection)
    .filter(({ proxy }) => isInTenant(tenant, proxy))
    .flatMap((rejection) => rejectionJson(tables, rejection));
  return { index, watch, content: { kind: 'json', value: items } };
}

/** Nothing for proxies that are gone, or that the token may not read. */
function rejectionJson(tables: ReadTables, { node, proxy, resources }: ProxyRejection): readonly object[] {
  const instance = tables.services.get(node, proxy);
  return instance === undefined
    ? []
    : resources.map(({ kind, name, reason }) => ({
        Node: localName(node),
        ProxyID: localName(proxy),
        Proxy: localName(instance.service),
        ...{ Resource: name, Type: kind, Reason: reason },
      }));
}
