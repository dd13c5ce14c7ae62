import { useAutopilot, type Autopilot } from '../../live/autopilot';
import { missing } from '../../live/permissions';
import { Button } from '../../parts/button';
import { counted } from '../../parts/number';
import { PageHead } from '../../parts/page-head';
import { Section } from '../../parts/section';
import { Answered } from '../../parts/state-view';
import { RaftDials } from './dials';
import { ForeignServers } from './foreign-servers';
import styles from './raft.module.css';
import { askRestoreSnapshot } from './restore-snapshot';
import { saveSnapshot } from './save-snapshot';
import { ServerList } from './server-list';
import { upgradeText } from './server-role';
import { Snapshots } from './snapshots';
import { TermList } from './term-list';

/** `/ui/<dc>/raft`: the servers and how writes go. */
export function Page() {
  const answer = useAutopilot();
  return (
    <>
      <PageHead title="Raft" note={answer.data && situation(answer.data)}>
        <Button isOff={missing('acl', 'write')} onClick={() => void saveSnapshot()}>
          Save a snapshot
        </Button>
        <Button writes isOff={missing('acl', 'write')} onClick={askRestoreSnapshot}>
          Restore…
        </Button>
      </PageHead>
      <Answered answer={answer}>
        {(state) => (
          <div class={styles.page}>
            <ForeignServers state={state} />
            <RaftDials />
            <Section title="Servers">
              <ServerList state={state} />
            </Section>
            <Snapshots />
            <TermList />
          </div>
        )}
      </Answered>
    </>
  );
}

function situation(state: Autopilot): string {
  return [toleranceText(state), upgradeText(state.Upgrade)].filter(Boolean).join(' ');
}

function toleranceText({ Servers, FailureTolerance, Leader }: Autopilot): string {
  if (!Leader) return 'There is no leader: writes fail until one is elected.';
  const servers = Object.values(Servers);
  const healthy = servers.filter(({ Healthy }) => Healthy).length;
  const fails = FailureTolerance === 1 ? 'one of them fails' : `${FailureTolerance} of them fail`;
  const next = FailureTolerance === 0 ? 'Writes stop if one more fails.' : `Writes continue if ${fails}.`;
  if (servers.length === 1) return healthy === 1 ? 'The only server is healthy.' : 'The only server is not healthy.';
  return `${healthy} of ${counted(servers.length, 'server')} ${healthy === 1 || servers.length === 1 ? 'is' : 'are'} healthy. ${next}`;
}
