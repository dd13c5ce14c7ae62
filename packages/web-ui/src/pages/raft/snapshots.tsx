import { useAnswer } from '../../live/answers';
import { seesAll } from '../../live/permissions';
import { Command } from '../../parts/command';
import { commandText } from '../../parts/command-line';
import { SAVED_SNAPSHOT } from '../../parts/event-line';
import { Facts } from '../../parts/facts';
import { Health } from '../../parts/health';
import { authorOf } from '../../parts/history/version';
import { Section } from '../../parts/section';
import { exactText } from '../../parts/time';
import { href } from '../../shell/router';
import { healthOfStatus, type Check } from '../service/instance';
import { useLastSnapshot } from './last-snapshot';

/** Of the snapshot agent that saves them, whatever its service is called. */
const SAVING = { state: 'any', filter: 'Name == "Consul Snapshot Agent Saving Snapshots"' } as const;

/** The snapshot agent writes this into its check. */
const SAVED = /^saved (\S+) in (.+), next at (\S+)$/s;
const LISTED = 5;

/** When and where the last ones were saved, when the next one is due, and whether one of the schedule is missing. */
export function Snapshots() {
  const last = useLastSnapshot();
  const checks = useAnswer('GET /v1/health/state/{state}', SAVING).value.data;
  const none = checks && seesAll() && 'None. snapshot_agent in the configuration of the servers saves one every hour.';
  const [, name, place, next] = checks?.map(({ Output }) => SAVED.exec(Output)).find(Boolean) ?? [];
  const saves = useAnswer('GET /v1/events', { subject: SAVED_SNAPSHOT, limit: LISTED }).value.data?.Events ?? [];
  return (
    <Section title="Snapshots">
      <Facts
        facts={[
          ['Last snapshot', last],
          ['Schedule', checks?.length ? checks.map((check) => <Schedule key={check.CheckID} check={check} />) : none],
          ['Location', place],
          ['Newest file', name],
          ['Next snapshot', next && exactText(Date.parse(next))],
          [
            'Recent snapshots',
            saves.length > 0 &&
              saves.map((save) => (
                <p key={save.Revision}>
                  {exactText(Date.parse(save.Time))} <span class="quiet">by {authorOf(save)}</span>
                </p>
              )),
          ],
        ]}
      />
      {place && <Command text={commandText({ name: 'snapshot list', args: [place] })} />}
    </Section>
  );
}

const Schedule = ({ check: { Status, Output, ServiceName } }: { readonly check: Check }) => (
  <p>
    <Health state={healthOfStatus(Status)} />{' '}
    <a href={href('services', ServiceName, 'timeline')}>{Status === 'passing' ? 'On time' : 'A snapshot is missing'}</a>
    {Output && !SAVED.test(Output) && `: ${Output}`}
  </p>
);
