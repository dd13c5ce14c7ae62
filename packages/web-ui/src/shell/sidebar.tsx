import { Icon } from '../parts/icon';
import { settings } from '../settings';
import { About } from './about';
import { ConnectionState } from './connection-state';
import { DatacenterMenu } from './datacenter-menu';
import { PlaceLink } from './place-link';
import { places } from './places';
import { openSearch } from './search-state';
import styles from './sidebar.module.css';
import { TenantMenu } from './tenant-menu';
import { switchTheme } from './theme';
import { Who } from './who';

export const Sidebar = () => (
  <header class={styles.side}>
    <DatacenterMenu />
    {settings.tenants && <TenantMenu />}
    <button type="button" class={styles.search} onClick={openSearch} title="Search (Ctrl K)">
      <Icon name="search" />
      <span>Search</span>
      <kbd>Ctrl K</kbd>
    </button>
    {(['work', 'cluster'] as const).map((group) => (
      <nav key={group} class={styles.menu} aria-label={group === 'work' ? 'Main' : 'Cluster'}>
        {places
          .filter((place) => place.group === group)
          .map((place) => (
            <PlaceLink key={place.name} place={place} />
          ))}
      </nav>
    ))}
    <div class={styles.foot}>
      <ConnectionState />
      <Who />
      <button
        type="button"
        class={styles.theme}
        onClick={switchTheme}
        aria-label="Switch theme"
        title="Switch theme (T)"
      >
        <Icon name="theme" />
      </button>
      <About class={styles.about} />
    </div>
  </header>
);
