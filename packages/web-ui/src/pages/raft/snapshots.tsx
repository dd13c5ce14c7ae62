import { useAnswer } from '../../live/answers';
import { seesAll } from '../../live/permissions';
import { Facts } from '../../parts/facts';
import { Health } from '../../parts/health';
import { Section } from '../../parts/section';
import { href } from '../../shell/router';
import { healthOfStatus, type Check } from '../service/instance';
import { useLastSnapshot } from './last-snapshot';

/** Of the snapshot agent that saves them, whatever its service is called. */
const SAVING = { state: 'any', filter: 'Name == "Consul Snapshot Agent Saving Snapshots"' } as const;

/** When the last one was saved, and whether one of the schedule is missing. */
export function Snapshots() {
  const last = useLastSnapshot();
  const checks = useAnswer('GET /v1/health/state/{state}', SAVING).value.data;
  const none = checks && seesAll() && 'None. snapshot_agent in the configuration of the servers saves one every hour.';
  return (
    <Section title="Snapshots">
      <Facts
        facts={[
          ['Last one', last],
          ['Schedule', checks?.length ? checks.map((check) => <Schedule key={check.CheckID} check={check} />) : none],
        ]}
      />
    </Section>
  );
}

const Schedule = ({ check: { Status, Output, ServiceName } }: { readonly check: Check }) => (
  <p>
    <Health state={healthOfStatus(Status)} />{' '}
    <a href={href('services', ServiceName, 'timeline')}>{Status === 'passing' ? 'On time' : 'A snapshot is missing'}</a>
    {Output && `: ${Output}`}
  </p>
);
