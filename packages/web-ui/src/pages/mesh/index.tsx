import { useAnswer, type Answer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { Button } from '../../parts/button';
import { Icon } from '../../parts/icon';
import { Cell, List } from '../../parts/list';
import { PageHead } from '../../parts/page-head';
import { Section } from '../../parts/section';
import { Answered, Filtered } from '../../parts/state-view';
import { address, href, withQuery } from '../../shell/router';
import { kindNamed, MESH_KINDS, type ConfigEntry } from '../service/routing/entry';
import { askForEntry, EntryPage } from '../service/routing/named-entry';
import { MeshMap } from './mesh-map';
import styles from './mesh.module.css';

/** `/ui/<dc>/mesh`: the map of all calls, and the entries that belong to no service. `?entry=<kind>&name=<name>` edits one. */
export function Page() {
  const { query } = address.value;
  const kind = MESH_KINDS.find((one) => one.kind === query.get('entry'));
  const name = kind?.only ?? query.get('name');
  return kind && name ? <EntryPage kind={kind.kind} name={name} above={['Mesh', href('mesh')]} /> : <Entries />;
}

interface Row {
  readonly kind: string;
  readonly name: string;
  /** Undefined: not stored. */
  readonly entry?: ConfigEntry;
  /** It may be stored, although this token does not see it. */
  readonly isUnknown?: boolean;
}

const storedText = ({ entry, isUnknown }: Row): string => (entry ? 'yes' : isUnknown ? 'unknown' : 'no');

const SORT_VALUES = {
  'Configuration entry': ({ kind, name }: Row) => `${kind} ${name}`,
  Stored: storedText,
  For: ({ kind }: Row) => kindNamed(kind)?.title,
};

const onlyRow = (kind: string, { data, isFiltered }: Answer<readonly ConfigEntry[]>): Row => ({
  ...{ kind, name: kindNamed(kind)!.only! },
  ...{ entry: data?.[0], isUnknown: isFiltered || !data },
});

function Entries() {
  const providers = useAnswer('GET /v1/config/{kind}', { kind: 'jwt-provider' }).value;
  const defaults = useAnswer('GET /v1/config/{kind}', { kind: 'proxy-defaults' }).value;
  const mesh = useAnswer('GET /v1/config/{kind}', { kind: 'mesh' }).value;
  const exported = useAnswer('GET /v1/config/{kind}', { kind: 'exported-services' }).value;
  const isRestricted = Boolean(missing('mesh', 'read'));
  const rows = [
    onlyRow('proxy-defaults', defaults),
    onlyRow('mesh', mesh),
    onlyRow('exported-services', { ...exported, isFiltered: exported.isFiltered || isRestricted }),
    ...(providers.data ?? []).map((entry): Row => ({ kind: entry.Kind, name: entry.Name, entry })),
  ];
  return (
    <>
      <PageHead title="Mesh" note="Which services call each other, and whether intentions allow it." />
      <div class={styles.page}>
        <div>
          <MeshMap />
        </div>
        <Section
          title="Mesh-wide configuration"
          aside={
            <Button look="quiet" icon="plus" writes isOff={missing('mesh', 'write')} onClick={askForProvider}>
              New JWT provider
            </Button>
          }
        >
          <Answered answer={defaults}>
            {() => (
              <List
                label="Configuration entries"
                columns="minmax(200px, 1fr) 96px minmax(0, 2fr)"
                headings={['Configuration entry', 'Stored', 'For']}
                items={rows}
                keyOf={({ kind, name }) => `${kind} ${name}`}
                sortValues={SORT_VALUES}
              >
                {(row) => <Cells row={row} />}
              </List>
            )}
          </Answered>
          {(isRestricted || providers.isFiltered) && <Filtered />}
        </Section>
      </div>
      <p class={styles.more}>
        Each <a href={href('services')}>service</a> has its own entries on its page, under Routing.
      </p>
    </>
  );
}

const Cells = ({ row, row: { kind, name } }: { readonly row: Row }) => (
  <>
    <Cell at="lead" to={withQuery({ entry: kind, name: kindNamed(kind)?.only ? undefined : name })}>
      <Icon name={storedText(row) === 'no' ? 'plus' : 'file'} />
      <b class="cut">{kindNamed(kind)?.only ? kind : `${kind} ${name}`}</b>
    </Cell>
    <Cell at="value">
      <span class="faint">{storedText(row)}</span>
    </Cell>
    <Cell at="detail">
      <span class="cut quiet">{kindNamed(kind)?.title}</span>
    </Cell>
  </>
);

const askForProvider = (): void =>
  askForEntry('jwt-provider', {
    title: 'New JWT provider',
    text: 'Intentions refer to it by this name. You enter its settings next.',
    example: 'okta',
  });
