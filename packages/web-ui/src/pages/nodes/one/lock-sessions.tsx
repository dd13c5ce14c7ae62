import { useAnswer } from '../../../live/answers';
import { Button } from '../../../parts/button';
import { Cell, List } from '../../../parts/list';
import { Answered, Empty } from '../../../parts/state-view';
import { href } from '../../../shell/router';
import { askEndOfSession, whyOffSession } from '../actions/end-session';
import type { SectionProps } from './node-page';
import { useSessions, type Session } from './use-sessions';

const COLUMNS = 'minmax(160px, 1fr) minmax(160px, 2fr) minmax(120px, 1fr) 64px';
const HEADINGS = ['Session', 'Locked keys', 'Ends', ''];
const SORT_VALUES = { Session: ({ Name, ID }: Session) => Name || ID };
/** Of a session. The others are counted. */
const KEYS_SHOWN = 3;

/** Who holds locks on behalf of this node. */
export function LockSessions({ node: { Node: name } }: SectionProps) {
  const sessions = useSessions(name);
  const locks = useAnswer('GET /v1/session/locks/{node}', { node: name }).value.data?.Locks ?? [];
  const keysOf = (id: string): readonly string[] => locks.filter(({ Session }) => Session === id).map(({ Key }) => Key);
  return (
    <Answered answer={sessions.value}>
      {(rows) =>
        rows.length === 0 ? (
          <Empty title="No lock sessions">
            <p>
              A session holds locks in the key/value store for a program on this node, until its checks fail or it ends.
            </p>
          </Empty>
        ) : (
          <List
            label="Lock sessions"
            columns={COLUMNS}
            headings={HEADINGS}
            items={rows}
            keyOf={({ ID }) => ID}
            sortValues={SORT_VALUES}
          >
            {(session) => <Cells session={session} keys={keysOf(session.ID)} />}
          </List>
        )
      }
    </Answered>
  );
}

function Cells({ session, keys }: { readonly session: Session; readonly keys: readonly string[] }) {
  const title = session.Name || session.ID;
  return (
    <>
      <Cell at="lead">
        <b class="cut" title={session.ID}>
          {title}
        </b>
      </Cell>
      <Cell at="detail">
        {keys.slice(0, KEYS_SHOWN).map((key) => (
          <a key={key} class="cut" href={href('kv', ...key.split('/'), 'edit')} title={key}>
            <code>{key}</code>
          </a>
        ))}
        {keys.length > KEYS_SHOWN && <span class="faint">and {keys.length - KEYS_SHOWN} more</span>}
        {keys.length === 0 && <span class="faint">none</span>}
      </Cell>
      <Cell at="wide">
        <span class="cut quiet" title={endOf(session)}>
          {endOf(session)}
        </span>
      </Cell>
      <Cell at="value" align="end">
        <Button
          look="quiet"
          label={`End ${title}`}
          onClick={() => askEndOfSession(session, keys)}
          isOff={whyOffSession(session)}
        >
          End
        </Button>
      </Cell>
    </>
  );
}

/** `when not renewed for 1h, or serfHealth fails` */
function endOf({ TTL, NodeChecks, ServiceChecks }: Session): string {
  const checks = [...(NodeChecks ?? []), ...(ServiceChecks ?? []).map(({ ID }) => ID)];
  const reasons = [
    TTL && `when not renewed for ${TTL}`,
    checks.length > 0 && `when ${checks.join(' or ')} ${checks.length === 1 ? 'fails' : 'fail'}`,
  ].filter(Boolean);
  return reasons.join(', or ') || 'with the node';
}
