import { useAnswer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { Button } from '../../parts/button';
import { Icon } from '../../parts/icon';
import { Cell, List } from '../../parts/list';
import { PageHead } from '../../parts/page-head';
import { Section } from '../../parts/section';
import { Answered } from '../../parts/state-view';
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
}

const SORT_VALUES = {
  'Configuration entry': ({ kind, name }: Row) => `${kind} ${name}`,
  Stored: ({ entry }: Row) => (entry ? 'yes' : 'no'),
  For: ({ kind }: Row) => kindNamed(kind)?.title,
};

function Entries() {
  const providers = useAnswer('GET /v1/config/{kind}', { kind: 'jwt-provider' }).value;
  const lists = [
    useAnswer('GET /v1/config/{kind}', { kind: 'proxy-defaults' }).value,
    useAnswer('GET /v1/config/{kind}', { kind: 'mesh' }).value,
    useAnswer('GET /v1/config/{kind}', { kind: 'exported-services' }).value,
  ];
  const stored = [...lists, providers].flatMap(({ data }) => data ?? []);
  const rows = [
    ...MESH_KINDS.flatMap(({ kind, only }): readonly Row[] =>
      only ? [{ kind, name: only, entry: stored.find(({ Kind }) => Kind === kind) }] : [],
    ),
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
          <Answered answer={lists[0]!}>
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
        </Section>
      </div>
      <p class={styles.more}>
        Each <a href={href('services')}>service</a> has its own entries on its page, under Routing.
      </p>
    </>
  );
}

const Cells = ({ row: { kind, name, entry } }: { readonly row: Row }) => (
  <>
    <Cell at="lead" to={withQuery({ entry: kind, name: kindNamed(kind)?.only ? undefined : name })}>
      <Icon name={entry ? 'file' : 'plus'} />
      <b class="cut">{kindNamed(kind)?.only ? kind : `${kind} ${name}`}</b>
    </Cell>
    <Cell at="value">
      <span class="faint">{entry ? 'yes' : 'no'}</span>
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
