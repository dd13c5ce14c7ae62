import { useAnswer } from '../live/answers';
import { Icon } from '../parts/icon';
import { Menu, MenuLabel } from '../parts/menu';
import styles from './datacenter-menu.module.css';
import { address, datacenter, hrefIn, tenant } from './router';

const EVERY_MS = 60_000;

export const Mark = () => (
  <svg class={styles.mark} viewBox="0 0 20 20" aria-hidden="true">
    <path d="M2 11h4.5v7H2zM7.75 3h4.5v15h-4.5zM13.5 8H18v10h-4.5z" />
  </svg>
);

/** Where the user is. With several datacenters, a way to the same place in another one. */
export function DatacenterMenu() {
  const { data = [] } = useAnswer('GET /v1/catalog/datacenters', {}, { everyMs: EVERY_MS }).value;
  const current = datacenter.value;
  const name = (
    <>
      <Mark />
      <b class="cut" title={current}>
        {current}
      </b>
    </>
  );
  if (data.length < 2) return <div class={styles.place}>{name}</div>;
  return (
    <div class={styles.several}>
      <Menu
        look="quiet"
        label={`Datacenter ${current}`}
        title={
          <>
            {name}
            <Icon name="up-down" />
          </>
        }
      >
        <MenuLabel>Datacenter</MenuLabel>
        {data.map((one) => (
          <a
            key={one}
            href={hrefIn(tenant.value, one, address.value.place)}
            aria-current={one === current ? 'true' : undefined}
          >
            {one}
          </a>
        ))}
      </Menu>
    </div>
  );
}
