import { useMemo } from 'preact/hooks';
import type { Problem } from '../api/problem';
import { settings } from '../settings';
import { tenant } from '../shell/router';
import { nameSeenFrom } from '../shell/tenant';
import { useAnswer } from './answers';
import type { ServiceRow } from './rows';
import { services } from './tables';

/** The event stream has only the namespace of the tab, so the others are polled. */
const EVERY_MS = 5_000;

/** These parameters extend a request to all namespaces of the partition that the token may read. */
export const allNamespaces = (): { readonly ns?: string } => (settings.tenants ? { ns: '*' } : {});

export interface AllServices {
  /** A service of another namespace has that in its name: `billing/payments`. */
  readonly rows: readonly ServiceRow[];
  readonly isReady: boolean;
  /** Why the other namespaces are missing or outdated. */
  readonly problem: Problem | undefined;
}

/** Returns the services and proxies of all namespaces in the partition. */
export function useAllServices(): AllServices {
  const asked = settings.tenants ? { health: true as const, ...allNamespaces() } : undefined;
  const { data, problem } = useAnswer('GET /v1/internal/ui/services', asked, { everyMs: EVERY_MS }).value;
  const here = tenant.value;
  const rows = useMemo(() => {
    const others = (data ?? []).filter(({ Namespace }) => Namespace !== here.namespace);
    return [
      ...services.all(),
      ...others.map((row) => ({ ...row, Name: nameSeenFrom(here, row.Name, { namespace: row.Namespace }) })),
    ];
  }, [data, here, services.version.value]);
  return { rows, problem, isReady: services.isReady.value && (!asked || data !== undefined || problem !== undefined) };
}
