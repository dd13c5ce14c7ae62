import { useComputed } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { useLastHour } from '../../live/last-hour';
import { seesAll } from '../../live/permissions';
import { isFirstRun, isListed } from '../../live/row-state';
import { nodes, services } from '../../live/tables';
import { Loading } from '../../parts/state-view';
import { datacenter } from '../../shell/router';
import { NothingSeen } from '../../parts/nothing-seen';
import { FirstSteps } from '../services/first-steps';
import { Causes } from './causes-view';
import { LatestChanges } from './latest-changes';
import { Opening } from './opening';
import styles from './overview.module.css';
import { Servers } from './servers';
import { Totals } from './totals';
import { TroubleChart } from './trouble-chart';
import { Upkeep } from './upkeep';
import { Writes } from './writes';

/** `/ui/<dc>/overview`: what is wrong, why, and what has changed. */
export function Page() {
  const rows = useComputed(() => (void services.version.value, services.all().filter(isListed)));
  const hosts = useComputed(() => (void nodes.version.value, nodes.all()));
  const pulses = useLastHour('services');
  useEffect(() => void (document.title = `Overview · ${datacenter.value}`), [datacenter.value]);
  const isEmpty = isFirstRun(rows.value);
  // An empty list can mean two things, and only the server knows which.
  if (!services.isReady.value || !nodes.isReady.value || (isEmpty && seesAll() === undefined)) return <Loading />;
  return (
    <div class={styles.overview}>
      <Opening services={rows.value} nodes={hosts.value} pulses={pulses.value} />
      <div class={styles.story}>
        {!isEmpty ? <TroubleChart /> : seesAll() ? <FirstSteps /> : <NothingSeen />}
        <Causes services={rows.value} nodes={hosts.value} pulses={pulses.value} />
        <LatestChanges />
      </div>
      <aside>
        <Servers />
        <Writes />
        <Totals services={rows.value} nodes={hosts.value} />
        <Upkeep nodes={hosts.value} />
      </aside>
    </div>
  );
}
