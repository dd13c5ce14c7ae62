import { toRead, may } from '@tribune/acl';
import { encodeJson } from '@tribune/http-api';
import type { ServiceInstance } from '@tribune/model';
import { connectTarget, instanceHealth } from '@tribune/state-store';
import { isInTenant, type StoredName } from '@tribune/tenancy';
import { additionsJson, ServiceSummary, summaryJson } from '../../ui/service-summary';
import { instancesConcerned } from '../../../../core/watch/service-changes';
import type { Summary } from './summary';

/** One row for each service with its health, as in `/v1/internal/ui/services`, without what gateways add. */
export const serviceSummaries: Summary = {
  topics: [{ kind: 'catalog' }],
  watch: ['nodes', 'services', 'checks'],
  *names(tables) {
    for (const instance of tables.services.rows()) yield* namesOf(instance);
  },
  *touched(tables, delta) {
    for (const instance of instancesConcerned(tables, delta)) yield* namesOf(instance);
  },
  row(tables, name, hasTenants) {
    const summary = new ServiceSummary(name);
    for (const instance of tables.services.named(name)) {
      const row = instance.service === name ? instanceHealth(tables, instance) : undefined;
      if (row) summary.add(row);
    }
    for (const instance of tables.services.connectFor(name)) {
      const isProxy = instance.kind === 'connect-proxy' && connectTarget(instance) === name;
      const row = isProxy ? instanceHealth(tables, instance) : undefined;
      if (row) summary.addProxy(row);
    }
    if (summary.instances + summary.proxies === 0) return undefined;
    return encodeJson({
      ...summaryJson(summary, hasTenants),
      ConnectedWithProxy: summary.proxies > 0,
      ...additionsJson(summary),
    });
  },
  isIn: isInTenant,
  mayRead: (rules, name) => may(rules, toRead.service(name)),
};

/** A proxy counts for the service behind it, too. */
function namesOf(instance: ServiceInstance): readonly StoredName[] {
  const destination = instance.kind === 'connect-proxy' && connectTarget(instance);
  return destination ? [instance.service, destination] : [instance.service];
}
