import { missing } from '../../../live/permissions';
import { Icon } from '../../../parts/icon';
import { Cell, List } from '../../../parts/list';
import { withQuery } from '../../../shell/router';
import { SERVICE_KINDS, type ConfigEntry } from './entry';

interface EntryListProps {
  readonly service: string;
  readonly entries: ReadonlyMap<string, ConfigEntry>;
}

/** A token that may read a service can still lack its intentions. */
const storedText = ({ service, entries }: EntryListProps, kind: string): string =>
  entries.has(kind) ? 'yes' : kind === 'service-intentions' && missing('intention', 'read', service) ? 'unknown' : 'no';

/** The entries that a service has, and those that it can have. */
export const EntryList = (props: EntryListProps) => (
  <List
    label="Configuration entries"
    columns="minmax(160px, 1fr) 96px minmax(0, 2fr)"
    headings={['Configuration entry', 'Stored', 'For']}
    items={SERVICE_KINDS}
    keyOf={({ kind }) => kind}
    sortValues={{
      'Configuration entry': ({ kind }) => kind,
      Stored: ({ kind }) => storedText(props, kind),
      For: ({ title }) => title,
    }}
  >
    {({ kind, title }) => (
      <>
        <Cell at="lead" to={withQuery({ entry: kind })}>
          <Icon name={storedText(props, kind) === 'no' ? 'plus' : 'file'} />
          <b class="cut">{kind}</b>
        </Cell>
        <Cell at="value">
          <span class="faint">{storedText(props, kind)}</span>
        </Cell>
        <Cell at="detail">
          <span class="cut quiet" title={title}>
            {title}
          </span>
        </Cell>
      </>
    )}
  </List>
);
