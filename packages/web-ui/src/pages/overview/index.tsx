import { useComputed } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import { useAllServices } from '../../live/all-services';
import { useLastHour } from '../../live/last-hour';
import { seesAll } from '../../live/permissions';
import { isFirstRun, isListed, withSidecarReasons } from '../../live/row-state';
import { nodes } from '../../live/tables';
import { Loading } from '../../parts/state-view';
import { datacenter } from '../../shell/router';
import { NothingSeen } from '../../parts/nothing-seen';
import { FirstSteps } from '../services/first-steps';
import { Causes } from './causes-view';
import { Components } from './components';
import { LatestChanges } from './latest-changes';
import { Opening } from './opening';
import styles from './overview.module.css';
import { Servers } from './servers';
import { Totals } from './totals';
import { TroubleChart } from './trouble-chart';
import { Maintenance } from './maintenance';
import { Writes } from './writes';

/** `/ui/<dc>/overview`: what is wrong in any namespace, why, and what has changed. */
export function Page() {
  const all = useAllServices();
  const rows = useMemo(() => withSidecarReasons(all.rows).filter(isListed), [all.rows]);
  const hosts = useComputed(() => (void nodes.version.value, nodes.all()));
  const pulses = useLastHour('services');
  useEffect(() => void (document.title = `Overview · ${datacenter.value}`), [datacenter.value]);
  const isEmpty = isFirstRun(rows);
  // An empty list can mean two things, and only the server knows which.
  if (!all.isReady || !nodes.isReady.value || (isEmpty && seesAll() === undefined)) return <Loading />;
  return (
    <div class={styles.overview}>
      <Opening services={rows} nodes={hosts.value} pulses={pulses.value} problem={all.problem} />
      <div class={styles.story}>
        {!isEmpty ? <TroubleChart /> : seesAll() ? <FirstSteps /> : <NothingSeen />}
        <Causes services={rows} nodes={hosts.value} pulses={pulses.value} />
        <LatestChanges />
      </div>
      <aside>
        <Servers />
        <Components />
        <Writes />
        <Totals nodes={hosts.value} />
        <Maintenance nodes={hosts.value} />
      </aside>
    </div>
  );
}
