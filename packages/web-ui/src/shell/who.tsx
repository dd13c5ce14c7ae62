import { signOut } from '../api/sign-out';
import { token } from '../api/token';
import { useLacksFirstToken } from '../live/first-token';
import { Icon } from '../parts/icon';
import { Menu, MenuLabel } from '../parts/menu';
import { settings } from '../settings';
import { signInHref } from './router';
import styles from './who.module.css';

/** Whose token is used. Nothing without access control. */
export function Who() {
  const isFirst = useLacksFirstToken();
  if (!settings.acls) return <span />;
  const current = token.value;
  if (!current)
    return (
      <a class={styles.who} href={signInHref()} title={isFirst ? 'Create the bootstrap token' : 'Sign in'}>
        <Icon name="access" />
        <span>{isFirst ? 'Bootstrap ACLs' : 'Sign in'}</span>
      </a>
    );
  return (
    <span class={styles.menu}>
      <Menu look="quiet" label={`Token ${current.name}`} icon="access" title={<span class="cut">{current.name}</span>}>
        <MenuLabel>Token {current.accessor.slice(0, 8)}</MenuLabel>
        <a href={signInHref()}>Use another token</a>
        <button type="button" onClick={() => void signOut()}>
          Sign out
        </button>
      </Menu>
    </span>
  );
}
