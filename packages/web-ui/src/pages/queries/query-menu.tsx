import { addressOf, call } from '../../api/request';
import { missing } from '../../live/permissions';
import { copyText } from '../../parts/copy';
import { Menu, MenuAction } from '../../parts/menu';
import { ask } from '../../shell/question';
import { nameOf, type Query } from './query';

interface QueryMenuProps {
  readonly query: Query;
  readonly onDeleted?: () => void;
}

export const QueryMenu = ({ query, onDeleted }: QueryMenuProps) => (
  <Menu icon="more" look="bare" label={`Actions for ${nameOf(query)}`}>
    <MenuAction onClick={() => void copyText(JSON.stringify(query, null, 2))}>Copy the definition</MenuAction>
    <MenuAction isOff={missing('query', 'write', query.Name)} onClick={() => askToDelete(query, onDeleted)}>
      Delete
    </MenuAction>
  </Menu>
);

function askToDelete(query: Query, onDeleted?: () => void): void {
  const given = { id: query.ID!, cas: query.ModifyIndex };
  ask({
    title: `Delete the query ${nameOf(query)}?`,
    text: 'Its DNS name stops resolving, unless a template matches it.',
    commands: () => [addressOf('DELETE /v1/query/{id}', given)],
    verb: 'Delete',
    act: async () => {
      await call('DELETE /v1/query/{id}', given);
      onDeleted?.();
      return `The query ${nameOf(query)} was deleted`;
    },
  });
}
