import { useAnswer } from '../live/answers';
import { Health } from '../parts/health';
import styles from './lost-bar.module.css';
import { datacenter, hrefIn, tenant } from './router';
import { DEFAULT_TENANT, isSameTenant, tenantText } from './tenant';

/** The pages of a namespace that does not exist are empty, and this says why. */
export function MissingTenantBar() {
  const current = tenant.value;
  const asked = isSameTenant(current, DEFAULT_TENANT) ? undefined : { name: current.namespace };
  const { data, problem } = useAnswer('GET /v1/namespace/{name}', asked).value;
  if (problem?.kind !== 'missing' && !data?.DeletedAt) return null;
  return (
    <p class={styles.bar} role="status">
      <Health state="warning" isSilent />
      <span>
        The namespace <b>{tenantText(current)}</b> {data ? 'is being deleted' : 'does not exist'}.
      </span>
      <a href={hrefIn(DEFAULT_TENANT, datacenter.value, 'namespaces')}>All namespaces</a>
    </p>
  );
}
