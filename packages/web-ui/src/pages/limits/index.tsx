import { PageHead } from '../../parts/page-head';
import { settings } from '../../settings';
import { address, href } from '../../shell/router';
import { LIMIT_KINDS } from '../service/routing/entry';
import { EntryPage } from '../service/routing/named-entry';
import { ClientLimits, NewLimit } from './client-limits';
import { CostliestClients } from './costliest-clients';
import styles from './limits.module.css';
import { ServiceLimits } from './service-limits';

/** `/ui/<dc>/limits`: how many requests are accepted, and how many were too many. `?entry=<kind>&name=<name>` edits a limit. */
export function Page() {
  const { query } = address.value;
  const kind = LIMIT_KINDS.find((one) => one.kind === query.get('entry'));
  const name = kind?.only ?? query.get('name');
  if (kind && name) return <EntryPage kind={kind.kind} name={name} above={['Limits', href('limits')]} />;
  return (
    <>
      <PageHead title="Limits" note="Requests above a limit get the status 429. A dry run only counts them.">
        <NewLimit />
      </PageHead>
      <div class={styles.page}>
        <ClientLimits />
        <CostliestClients />
        {settings.connect && <ServiceLimits />}
      </div>
    </>
  );
}
