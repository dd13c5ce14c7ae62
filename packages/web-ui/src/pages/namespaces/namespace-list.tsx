import { isOut, serviceState, stateCounts, WORST_FIRST } from '../../live/row-state';
import type { ServiceRow } from '../../live/rows';
import { Health } from '../../parts/health';
import { Cell, List } from '../../parts/list';
import { Menu, MenuAction } from '../../parts/menu';
import { count } from '../../parts/number';
import { datacenter, hrefIn, tenant } from '../../shell/router';
import { DEFAULT_NAME } from '../../shell/tenant';
import { askToDelete } from './deletion';
import { askToEdit } from './editing';
import type { Usage, UsedNamespace } from './namespace';
import styles from './namespaces.module.css';
import { amountText, fullnessOf, LIMIT_TITLES } from './quota';

const COLUMNS = 'minmax(120px, 2fr) minmax(120px, 3fr) repeat(4, minmax(72px, 1fr)) 80px 32px';
const MEASURED = ['Keys', 'Bytes', 'Instances', 'Sessions'] as const;
const HEADINGS = [
  'Namespace',
  'Service health',
  ...MEASURED.map((limit) => LIMIT_TITLES[limit]),
  [LIMIT_TITLES.RequestsPerSecond, 'end'],
  '',
] as const;
/** A phone has room for the health and the instances. */
const POSITIONS = { Keys: 'wide', Bytes: 'wide', Instances: 'trend', Sessions: 'wide' } as const;

const SORT_VALUES = {
  Namespace: ({ Name }: UsedNamespace) => Name,
  ...Object.fromEntries(MEASURED.map((limit) => [LIMIT_TITLES[limit], ({ Usage }: UsedNamespace) => Usage?.[limit]])),
};

export const NamespaceList = ({ namespaces }: { readonly namespaces: readonly UsedNamespace[] }) => (
  <List
    label="Namespaces"
    columns={COLUMNS}
    headings={HEADINGS}
    items={namespaces}
    keyOf={({ Name }) => Name}
    sortValues={SORT_VALUES}
  >
    {(namespace) => <Cells namespace={namespace} />}
  </List>
);

function Cells({ namespace }: { readonly namespace: UsedNamespace }) {
  const { Name, Description, DeletedAt, Quota } = namespace;
  const isDeleted = Boolean(DeletedAt) && 'It is being deleted.';
  return (
    <>
      <Cell at="lead" to={hrefIn({ ...tenant.value, namespace: Name }, datacenter.value, 'services')}>
        <b class={`cut ${styles.name}`} title={Name}>
          {Name}
        </b>
        <span class="cut quiet" title={Description}>
          {isDeleted || Description}
        </span>
      </Cell>
      <Cell at="detail">{namespace.Services && <ServiceHealth services={namespace.Services} />}</Cell>
      {MEASURED.map((limit) => (
        <Cell key={limit} at={POSITIONS[limit]}>
          <Used limit={limit} used={namespace.Usage?.[limit]} most={Quota?.[limit]} />
        </Cell>
      ))}
      <Cell at="wide" align="end">
        {Quota?.RequestsPerSecond ? `≤ ${count(Quota.RequestsPerSecond)}` : <span class="faint">no limit</span>}
      </Cell>
      <Cell at="value" align="end">
        <Menu icon="more" look="bare" label={`Actions for ${Name}`}>
          <MenuAction isOff={isDeleted} onClick={() => askToEdit(namespace)}>
            Edit
          </MenuAction>
          <MenuAction
            isOff={isDeleted || (Name === DEFAULT_NAME && 'It is built in.')}
            onClick={() => askToDelete(namespace)}
          >
            Delete
          </MenuAction>
        </Menu>
      </Cell>
    </>
  );
}

/** `1 down, 2 degraded, 9 healthy` */
function ServiceHealth({ services }: { readonly services: readonly ServiceRow[] }) {
  if (services.length === 0) return <span class="faint">no services</span>;
  const counts = stateCounts(services, serviceState);
  const down = services.filter(isOut).length;
  const parts = [
    [down, 'down'],
    [counts.critical - down, 'degraded'],
    [counts.warning, 'with warnings'],
    [counts.maintenance, 'in maintenance'],
    [counts.passing, 'healthy'],
  ] as const;
  const text = parts.flatMap(([number, word]) => (number > 0 ? `${count(number)} ${word}` : [])).join(', ');
  return (
    <>
      <Health state={WORST_FIRST.find((state) => counts[state] > 0)!} />
      <span class="cut" title={text}>
        {text}
      </span>
    </>
  );
}

interface UsedProps {
  readonly limit: keyof Usage;
  readonly used: number | undefined;
  readonly most: number | undefined;
}

/** Shows `12 of 100` above a bar, or only the amount where there is no quota. */
function Used({ limit, used, most }: UsedProps) {
  if (used === undefined) return null;
  return (
    <span class={styles.used} data-fullness={most ? fullnessOf(used, most) : undefined}>
      <span class="cut">
        <span class={styles.unit}>{limit}: </span>
        {amountText(limit, used)}
        {most ? <span class="quiet"> of {amountText(limit, most)}</span> : null}
      </span>
      {most ? <i style={{ '--share': Math.min(1, used / most) }} /> : null}
    </span>
  );
}
