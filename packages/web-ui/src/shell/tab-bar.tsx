import { Menu } from '../parts/menu';
import { ManualLink } from './about';
import { PlaceLink } from './place-link';
import { places } from './places';
import styles from './tab-bar.module.css';

const SHOWN = ['overview', 'services', 'nodes', 'kv'];

/** On phones: four places, and a menu for the others. */
export const TabBar = () => (
  <nav class={styles.bar} aria-label="Main, small screens">
    {places
      .filter(({ name }) => SHOWN.includes(name))
      .map((place) => (
        <PlaceLink key={place.name} place={place} />
      ))}
    <div class={styles.more}>
      <Menu look="quiet" icon="more" title={<span>More</span>}>
        {places
          .filter(({ name }) => !SHOWN.includes(name))
          .map((place) => (
            <PlaceLink key={place.name} place={place} />
          ))}
        <ManualLink />
      </Menu>
    </div>
  </nav>
);
