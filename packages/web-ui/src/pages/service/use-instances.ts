import { useMemo } from 'preact/hooks';
import { useAnswer } from '../../live/answers';
import { services, useTable } from '../../live/tables';
import { withSidecars, type Instance } from './instance';

/** Returns the instances of a service with the checks of their sidecar proxies, or undefined until they are known. */
export function useInstances(service: string): readonly Instance[] | undefined {
  const table = useTable<Instance>(`service:${service}`);
  void services.version.value;
  const hasProxies = services.get(service)?.value.ConnectedWithProxy;
  const { data, problem } = useAnswer('GET /v1/health/connect/{service}', hasProxies ? { service } : undefined).value;
  const instances = useMemo(
    () => withSidecars(table.all(), (data ?? []) as readonly Instance[]),
    [table, table.version.value, data],
  );
  return table.isReady.value && (!hasProxies || data || problem) ? instances : undefined;
}
