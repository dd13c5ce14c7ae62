import { useAnswer } from '../../../live/answers';
import { Answered, Empty } from '../../../parts/state-view';
import { SessionList } from '../../sessions/session-list';
import type { SectionProps } from './node-page';
import { useSessions } from './use-sessions';

/** Who holds locks on behalf of this node. */
export function LockSessions({ node: { Node: name } }: SectionProps) {
  const sessions = useSessions(name);
  const locks = useAnswer('GET /v1/session/locks/{node}', { node: name }).value;
  return (
    <Answered answer={sessions.value}>
      {(rows) =>
        rows.length === 0 ? (
          <Empty title="No lock sessions">
            <p>A program on this node holds its locks through a session, until that expires or its checks fail.</p>
          </Empty>
        ) : (
          <SessionList sessions={rows} locks={locks} />
        )
      }
    </Answered>
  );
}
