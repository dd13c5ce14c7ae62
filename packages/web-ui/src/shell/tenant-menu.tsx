import { useState } from 'preact/hooks';
import { useAnswer } from '../live/answers';
import { Field } from '../parts/field';
import { Icon } from '../parts/icon';
import { Menu, MenuLabel } from '../parts/menu';
import { count } from '../parts/number';
import { address, datacenter, hrefIn, tenant } from './router';
import { DEFAULT_NAME, tenantText, type Tenant } from './tenant';
import styles from './tenant-menu.module.css';

const EVERY_MS = 30_000;
/** A longer list gets a filter, and shows only this many names. */
const SHOWN_MAX = 10;

/** Shows the partition and the namespace, and leads to the same place in another one. */
export function TenantMenu() {
  const current = tenant.value;
  const partitions = namesOf(useAnswer('GET /v1/partitions', {}, { everyMs: EVERY_MS }).value.data, current.partition);
  const namespaces = namesOf(useAnswer('GET /v1/namespaces', {}, { everyMs: EVERY_MS }).value.data, current.namespace);
  const text = tenantText(current);
  return (
    <div class={styles.tenant}>
      <Menu
        look="quiet"
        icon="namespaces"
        label={`Namespace ${text}`}
        title={
          <>
            <b class="cut" title={text}>
              {text}
            </b>
            <Icon name="up-down" />
          </>
        }
      >
        {partitions.length > 1 && (
          <Names
            title="Partition"
            names={partitions}
            current={current.partition}
            tenantOf={(partition) => ({ partition, namespace: DEFAULT_NAME })}
          />
        )}
        <Names
          title="Namespace"
          names={namespaces}
          current={current.namespace}
          tenantOf={(namespace) => ({ ...current, namespace })}
        />
      </Menu>
    </div>
  );
}

/** The current name is among them even if the token may not list it. */
function namesOf(
  rows: readonly { readonly Name: string; readonly DeletedAt?: string | null }[] | null | undefined,
  current: string,
): readonly string[] {
  const names = (rows ?? []).filter(({ DeletedAt }) => !DeletedAt).map(({ Name }) => Name);
  return [...new Set([...names, current])].sort();
}

interface NamesProps {
  readonly title: string;
  readonly names: readonly string[];
  readonly current: string;
  readonly tenantOf: (name: string) => Tenant;
}

function Names({ title, names, current, tenantOf }: NamesProps) {
  const [filter, setFilter] = useState('');
  const hasFilter = names.length > SHOWN_MAX;
  const found = hasFilter ? names.filter((name) => name.includes(filter.trim().toLowerCase())) : names;
  return (
    <div role="group" aria-label={title}>
      <MenuLabel>{title}</MenuLabel>
      {hasFilter && (
        <Field
          label={`Find a ${title.toLowerCase()}`}
          placeholder="Find"
          icon="search"
          isLabelHidden
          value={filter}
          onInput={setFilter}
        />
      )}
      {found.slice(0, SHOWN_MAX).map((name) => (
        <a
          key={name}
          href={hrefIn(tenantOf(name), datacenter.value, address.value.place)}
          aria-current={name === current ? 'true' : undefined}
        >
          <span class="cut">{name}</span>
        </a>
      ))}
      {found.length > SHOWN_MAX && <MenuLabel>and {count(found.length - SHOWN_MAX)} more</MenuLabel>}
    </div>
  );
}
