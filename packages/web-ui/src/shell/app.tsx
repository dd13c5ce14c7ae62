import { onScopeEnd } from '../api/scope';
import { settings } from '../settings';
import { Alarm } from './alarm';
import { address } from './router';
import styles from './app.module.css';
import { Help } from './help';
import { LostBar } from './lost-bar';
import { MissingTenantBar } from './missing-tenant-bar';
import { PageView } from './page-view';
import { QuestionDialog } from './question';
import { SearchDialog } from './search';
import { isSearchOpen } from './search-state';
import { Sidebar } from './sidebar';
import { TabBar } from './tab-bar';
import { Toast } from './toast';

onScopeEnd(() => (isSearchOpen.value = false));

const toContent = (event: Event): void => {
  event.preventDefault();
  document.getElementById('main')!.focus();
};

/** The frame around all pages. */
export function App() {
  const isAlone = address.value.place === 'sign-in';
  return (
    <>
      <a class={styles.skip} href="#main" onClick={toContent}>
        Skip to content
      </a>
      <div class={isAlone ? styles.alone : styles.app}>
        {!isAlone && <Sidebar />}
        <main id="main" tabIndex={-1}>
          <LostBar />
          {settings.tenants && !isAlone && <MissingTenantBar />}
          <PageView />
        </main>
        {!isAlone && <TabBar />}
      </div>
      <SearchDialog />
      <QuestionDialog />
      <Help />
      <Toast />
      <Alarm />
    </>
  );
}
