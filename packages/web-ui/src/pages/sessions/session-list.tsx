import { shortNode } from '../../live/node-names';
import { Button } from '../../parts/button';
import { Cell, List } from '../../parts/list';
import { href } from '../../shell/router';
import { askEndOfSession, whyOffSession } from '../nodes/actions/end-session';
import type { Session } from '../nodes/one/use-sessions';

const COLUMNS = 'minmax(160px, 1fr) minmax(96px, 0.6fr) minmax(160px, 2fr) minmax(120px, 1.4fr) 64px';
const HEADINGS = ['Session', 'Node', 'Locked keys', 'Ends', ''];
const SORT_VALUES = { Session: ({ Name, ID }: Session) => Name || ID, Node: ({ Node }: Session) => Node };
/** Of a session. The others are counted. */
const KEYS_SHOWN = 3;

export type LockedKeys = ReadonlyMap<string, readonly string[]>;

export function keysBySession(locks: readonly { readonly Session: string; readonly Key: string }[]): LockedKeys {
  const keys = new Map<string, string[]>();
  for (const { Session: id, Key } of locks) {
    if (!keys.has(id)) keys.set(id, []);
    keys.get(id)!.push(Key);
  }
  return keys;
}

export const SessionList = ({
  sessions,
  keys,
}: {
  readonly sessions: readonly Session[];
  readonly keys: LockedKeys;
}) => (
  <List
    label="Lock sessions"
    columns={COLUMNS}
    headings={HEADINGS}
    items={sessions}
    keyOf={({ ID }) => ID}
    sortValues={SORT_VALUES}
  >
    {(session) => <Cells session={session} keys={keys.get(session.ID) ?? []} />}
  </List>
);

function Cells({ session, keys }: { readonly session: Session; readonly keys: readonly string[] }) {
  const title = session.Name || session.ID;
  return (
    <>
      <Cell at="lead">
        <b class="cut" title={session.ID}>
          {title}
        </b>
      </Cell>
      <Cell at="wide">
        <a class="cut" href={href('nodes', session.Node)} title={session.Node}>
          {shortNode(session.Node)}
        </a>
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
