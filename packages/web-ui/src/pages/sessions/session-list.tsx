import type { ComponentChildren } from 'preact';
import { shortNode } from '../../live/node-names';
import { Button } from '../../parts/button';
import { Cell, List } from '../../parts/list';
import { OnPhone } from '../../parts/on-phone';
import { href } from '../../shell/router';
import { hasWords } from '../../shell/search-names';
import { askEndOfSession, whyOffSession } from '../nodes/actions/end-session';
import type { Session } from '../nodes/one/use-sessions';
import { OnNode } from '../service/instances/instance-cell';
import { LockedKeys } from './locked-keys';
import { heldText, locksIn, type Locks, type LocksAnswer } from './locks';

const COLUMNS = 'minmax(160px, 1fr) minmax(96px, 0.6fr) minmax(160px, 2fr) minmax(120px, 1.4fr) 64px';
const HEADINGS = ['Session', 'Node', 'Locked keys', 'Ends', ''];
const SORT_VALUES = { Session: ({ Name, ID }: Session) => Name || ID, Node: ({ Node }: Session) => Node };

interface SessionListProps {
  readonly sessions: readonly Session[];
  readonly locks: LocksAnswer;
  /** A session is listed if it has all of them in its name, ID, node or keys. */
  readonly words?: readonly string[];
  /** For a filter that leaves no session. */
  readonly noMatch?: ComponentChildren;
}

/** The holders of locks come first. */
export function SessionList({ sessions, locks: answer, words = [], noMatch }: SessionListProps) {
  const locks = locksIn(answer);
  const holds = ({ ID }: Session): number => Math.sign(locks.keysOf(ID).length);
  const matching = sessions
    .filter(({ ID, Name, Node }) => hasWords([ID, Name, Node, ...locks.keysOf(ID)].join(' '), words))
    .sort((a, b) => holds(b) - holds(a));
  return (
    <>
      {answer.problem && <p role="alert">The locks could not be read: {answer.problem.message}</p>}
      {matching.length === 0 ? (
        noMatch
      ) : (
        <List
          label="Lock sessions"
          columns={COLUMNS}
          headings={HEADINGS}
          items={matching}
          keyOf={({ ID }) => ID}
          sortValues={SORT_VALUES}
        >
          {(session) => <Cells session={session} locks={locks} words={words} />}
        </List>
      )}
    </>
  );
}

interface CellsProps {
  readonly session: Session;
  readonly locks: Locks;
  readonly words: readonly string[];
}

function Cells({ session, locks, words }: CellsProps) {
  const keys = locks.keysOf(session.ID);
  const held = heldText(locks, session.ID);
  const title = session.Name || session.ID;
  return (
    <>
      <Cell at="lead">
        <b class="cut" title={session.ID}>
          {title}
        </b>
        <OnPhone>
          <OnNode node={session.Node} />
        </OnPhone>
      </Cell>
      <Cell at="wide">
        <a class="cut" href={href('nodes', session.Node)} title={session.Node}>
          {shortNode(session.Node)}
        </a>
      </Cell>
      <Cell at="detail">
        {keys.length === 0 ? (
          <span class="faint">{held}</span>
        ) : (
          <LockedKeys session={title} keys={keys} words={words} />
        )}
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
          onClick={() => askEndOfSession(session, held)}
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
