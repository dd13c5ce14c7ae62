import { useAnswer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { ButtonLink } from '../../parts/button';
import { Denied } from '../../parts/denied';
import { Filtered, Loading, ProblemView } from '../../parts/state-view';
import { address } from '../../shell/router';
import { EmptyFolder } from './empty-folder';
import { FolderChanges } from './folder-changes';
import { FolderList } from './folder-list';
import { FolderMenu } from './folder-menu';
import { ImportView } from './import-view';
import { createHref } from './kv-place';
import styles from './kv.module.css';
import { OwnValue } from './own-value';
import { PendingChanges } from './pending-changes';
import { RestoreFolder } from './restore-folder';
import { FolderRules } from './rules/folder-rules';
import { RulesNote } from './rules/rules-note';
import { SheetHead } from './sheet-head';
import { namesIn } from './tree';

const EVENTS = 200;

/** `/ui/<dc>/kv/<folder>/`, with `?do=restore`, `?do=import` or `?do=rules` */
export function FolderView({ name }: { readonly name: string }) {
  const keys = useAnswer('GET /v1/kv/{key}', { key: name, keys: true, separator: '/' }).value;
  const events = useAnswer('GET /v1/events', { subject: `key/${name}`, limit: EVENTS }).value;
  const { data, problem, isFiltered } = keys;
  if (!data && !problem) return <Loading />;
  const isDenied = !data?.length && missing('key', 'read', name);
  if (isDenied || problem?.kind === 'denied')
    return (
      <div>
        <SheetHead name={name} />
        <div class={styles.padded}>
          <Denied problem={denial(name)} />
        </div>
      </div>
    );
  if (!data && problem?.kind !== 'missing')
    return (
      <div>
        <SheetHead name={name} />
        <div class={styles.padded}>
          <ProblemView problem={problem!} />
        </div>
      </div>
    );
  const names = namesIn(name, data ?? []);
  const isKey = data?.includes(name) ?? false;
  const changes = (events.data?.Events ?? []).filter(({ Step }) => !Step);
  const task = address.value.query.get('do');
  return (
    // An entry has a history of its own beside it.
    <div class={task === 'rules' ? styles.sheet : styles.key}>
      <section class={styles.sheet}>
        <SheetHead name={name}>
          <ButtonLink to={createHref(name)} icon="plus">
            New key
          </ButtonLink>
          <FolderMenu name={name} isEmpty={!data?.length} />
        </SheetHead>
        {!task && <RulesNote name={name} />}
        {task !== 'rules' && <PendingChanges name={name} isFolder />}
        {!task && isKey && <OwnValue folder={name} />}
        {task === 'restore' && (
          <RestoreFolder key={String(events.data !== undefined)} name={name} latest={changes[0]?.Revision} />
        )}
        {task === 'rules' && <FolderRules folder={name} />}
        {task === 'import' && <ImportView folder={name} />}
        {!task && (
          <div class={styles.padded}>
            {names.length === 0 ? (
              <EmptyFolder name={name} isKey={isKey} />
            ) : (
              <FolderList folder={name} names={names} changes={changes} />
            )}
            {isFiltered && <Filtered />}
          </div>
        )}
      </section>
      {task !== 'rules' && <FolderChanges name={name} answer={events} />}
    </div>
  );
}

/** Keys that the token may not read are left out of listings, so the answer itself does not say it. */
const denial = (name: string) => ({
  kind: 'denied' as const,
  message: `Permission denied: token lacks permission 'key:read' on ${JSON.stringify(name)}`,
  request: `GET /v1/kv/${name}`,
  status: 403,
});
