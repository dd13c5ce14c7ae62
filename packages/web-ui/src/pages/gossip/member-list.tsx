import { call } from '../../api/request';
import { useLastHour } from '../../live/last-hour';
import { missing } from '../../live/permissions';
import { Health } from '../../parts/health';
import { Cell, List } from '../../parts/list';
import { Menu, MenuAction } from '../../parts/menu';
import { Pulse } from '../../parts/pulse';
import { Tag } from '../../parts/tag';
import { ask } from '../../shell/question';
import { href } from '../../shell/router';
import { isOfConsul, isServer, statusOf, versionOf, type Member } from './members';

const COLUMNS = 'minmax(160px, 2fr) 96px minmax(160px, 1fr) minmax(96px, 1fr) 96px 40px';
const HEADINGS = ['Member', 'Status', 'Address', 'Version', 'Last hour', ''] as const;

const SORT_VALUES = {
  Member: ({ Name }: Member) => Name,
  Status: statusOf,
  Address: ({ Addr }: Member) => Addr,
  Version: versionOf,
};

interface MemberListProps {
  readonly members: readonly Member[];
  readonly pool: 'lan' | 'wan';
}

export function MemberList({ members, pool }: MemberListProps) {
  const pulses = useLastHour('nodes').value;
  return (
    <List
      label="Members"
      columns={COLUMNS}
      headings={HEADINGS}
      items={members}
      keyOf={({ Name }) => Name}
      sortValues={SORT_VALUES}
    >
      {(member) => (
        <>
          <Cell at="lead" to={pool === 'lan' ? href('nodes', member.Name) : undefined}>
            <Health state={statusOf(member) === 'alive' ? 'passing' : 'critical'} isSilent />
            <b class="cut" title={member.Name}>
              {member.Name}
            </b>
            {isServer(member) && <Tag>server</Tag>}
            {isOfConsul(member) && <Tag>Consul</Tag>}
          </Cell>
          <Cell at="value">{statusOf(member)}</Cell>
          <Cell at="detail">
            <code>
              {member.Addr}:{member.Port}
            </code>
          </Cell>
          <Cell at="wide">{versionOf(member)}</Cell>
          {/* Nodes of other datacenters are not in this catalog. */}
          <Cell at="wide">{pool === 'lan' && <Pulse runs={pulses.get(member.Name)} step={3} />}</Cell>
          <Cell at="trend" align="end">
            {statusOf(member) === 'failed' && (
              <Menu icon="more" look="bare" label={`Actions for ${member.Name}`}>
                <MenuAction isOff={missing('operator', 'write')} onClick={() => askToLeave(member, pool)}>
                  Force it to leave
                </MenuAction>
              </Menu>
            )}
          </Cell>
        </>
      )}
    </List>
  );
}

const askToLeave = ({ Name }: Member, pool: 'lan' | 'wan'): void =>
  ask({
    title: `Force ${Name} to leave?`,
    text: 'It is marked as left, and its services are removed. If its agent still runs, it joins again.',
    commands: () => [{ name: 'force-leave', flags: { prune: true, wan: pool === 'wan' }, args: [Name] }],
    verb: 'Force to leave',
    act: async () => {
      await call('PUT /v1/agent/force-leave/{node}', { node: Name, prune: true, wan: pool === 'wan' || undefined });
      return `${Name} has left`;
    },
  });
