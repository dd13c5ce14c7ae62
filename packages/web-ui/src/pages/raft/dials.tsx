import { useWriteRate } from '../../live/write-rate';
import { Dial, Dials } from '../../parts/dials/dial';
import { useReadings } from '../../parts/dials/use-readings';
import { short } from '../../parts/number';
import { useServerReports, type ServerReport } from './use-server-reports';

/** How many writes there are, and how long they take on the leader. */
export function RaftDials() {
  const { seconds, current } = useWriteRate();
  const leader = useServerReports().find(({ Leader }) => Leader);
  return (
    <Dials>
      <Dial title="Commits" value={short(current)} unit="per second" values={seconds} />
      <TimeDial title="Commit time, p99" report={leader} member="CommitP99Ms" />
      <TimeDial title="Disk sync, p99" report={leader} member="PersistP99Ms" />
    </Dials>
  );
}

interface TimeDialProps {
  readonly title: string;
  readonly report: ServerReport | undefined;
  readonly member: 'CommitP99Ms' | 'PersistP99Ms';
}

function TimeDial({ title, report, member }: TimeDialProps) {
  const values = useReadings(report, (_, now) => now[member]);
  const last = report?.[member];
  return <Dial title={title} value={last === undefined ? '–' : short(last)} unit="ms" values={values} />;
}
