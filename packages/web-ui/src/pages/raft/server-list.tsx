import type { Autopilot, ServerState } from '../../live/autopilot';
import { contactText } from '../../live/contact';
import { useLastHour } from '../../live/last-hour';
import { missing } from '../../live/permissions';
import { Health } from '../../parts/health';
import { Cell, List } from '../../parts/list';
import { Menu, MenuAction } from '../../parts/menu';
import { count, counted, size } from '../../parts/number';
import { Pulse } from '../../parts/pulse';
import { Tags } from '../../parts/tag';
import { Since } from '../../parts/time';
import { href } from '../../shell/router';
import { RoundTrip } from '../nodes/round-trip';
import { useDistances, type Distances } from '../nodes/use-distances';
import { askToLead, askToRemove } from './questions';
import { roleOf } from './server-role';
import { useServerReports, type ServerReport } from './use-server-reports';

const COLUMNS = 'minmax(140px, 2fr) 104px 88px 80px 96px minmax(120px, 1fr) 96px 40px';
const HEADINGS = ['Server', 'Last entry', 'Lag', 'Round trip', 'Disk free', 'Last contact', 'Last hour', ''] as const;

const SORT_VALUES = {
  Server: ({ Name }: ServerState) => Name,
  'Last entry': ({ LastIndex }: ServerState) => LastIndex,
};

export function ServerList({ state }: { readonly state: Autopilot }) {
  const distances = useDistances();
  const reports = useServerReports();
  const pulses = useLastHour('nodes').value;
  return (
    <List
      label="Servers"
      columns={COLUMNS}
      headings={HEADINGS}
      items={Object.values(state.Servers).sort((a, b) => (a.Name < b.Name ? -1 : 1))}
      keyOf={({ ID }) => ID}
      sortValues={SORT_VALUES}
    >
      {(server) => (
        <ServerCells
          server={server}
          state={state}
          distances={distances}
          report={reports.find(({ ID }) => ID === server.ID)}
          runs={pulses.get(server.Name)}
        />
      )}
    </List>
  );
}

interface ServerCellsProps {
  readonly server: ServerState;
  readonly state: Autopilot;
  readonly distances: Distances;
  readonly report: ServerReport | undefined;
  /** The last hour of its node. */
  readonly runs: string | undefined;
}

function ServerCells({ server, state, distances, report, runs }: ServerCellsProps) {
  const isLeader = server.ID === state.Leader;
  const leader = state.Servers[state.Leader];
  // A leader knows only what a server has acknowledged in its own term.
  const lag = leader && server.LastIndex > 0 ? Math.max(0, leader.LastIndex - server.LastIndex) : undefined;
  return (
    <>
      <Cell at="lead" to={href('nodes', server.Name)}>
        <Health state={server.Healthy ? 'passing' : 'critical'} />
        <b class="cut" title={server.Name}>
          {server.Name}
        </b>
        <Tags names={roleOf(server)} />
      </Cell>
      <Cell at="wide">{lag === undefined ? <Unknown /> : <code>{count(server.LastIndex)}</code>}</Cell>
      <Cell at="detail">
        {lag === undefined ? <Unknown /> : lag === 0 ? 'up to date' : counted(lag, 'entry', 'entries')}
      </Cell>
      <Cell at="wide">
        <RoundTrip name={server.Name} distances={distances} />
      </Cell>
      <Cell at="wide">
        <DiskFree report={report} />
      </Cell>
      <Cell at="wide">
        {isLeader ? (
          <span>
            healthy for <Since at={server.StableSince} />
          </span>
        ) : lag !== undefined ? (
          contactText(server.LastContact)
        ) : leader ? (
          'none in this term'
        ) : (
          <Unknown />
        )}
      </Cell>
      <Cell at="trend">
        <Pulse runs={runs} step={3} />
      </Cell>
      <Cell at="value" align="end">
        {!isLeader && (
          <Menu icon="more" look="bare" label={`Actions for ${server.Name}`}>
            <MenuAction isOff={missing('operator', 'write')} onClick={() => askToLead(server)}>
              Transfer leadership to it
            </MenuAction>
            <MenuAction isOff={missing('operator', 'write')} onClick={() => askToRemove(server, state)}>
              Remove from the cluster
            </MenuAction>
          </Menu>
        )}
      </Cell>
    </>
  );
}

const Unknown = () => <span class="faint">unknown</span>;

function DiskFree({ report }: { readonly report: ServerReport | undefined }) {
  const { DiskFreeBytes: free, DiskRequiredBytes: required = 0 } = report ?? {};
  if (free === undefined)
    return (
      <span class="faint" title={report?.Answered === false ? 'The server is not responding' : undefined}>
        –
      </span>
    );
  if (free < required)
    return (
      <span title={`The server rejects writes until ${size(required)} are free`}>
        <Health state="critical" /> {size(free)}
      </span>
    );
  return <span title={`Writes need ${size(required)}`}>{size(free)}</span>;
}
