import { useSignal } from '@preact/signals';
import { useState } from 'preact/hooks';
import { refresh } from '../../live/answers';
import { Button, ButtonLink } from '../../parts/button';
import { counted } from '../../parts/number';
import { ReasonField } from '../../parts/text-field';
import { go, withQuery } from '../../shell/router';
import { say } from '../../shell/toast';
import { readEntries } from './entry';
import { planImport, type ImportPlan } from './import-plan';
import { KeyChanges, type PlannedChange } from './key-changes';
import styles from './kv.module.css';
import { transact } from './transaction';
import { importOf, type Transferred } from './transfer';
import { failureText, useAttempt } from './use-attempt';

interface Plan extends ImportPlan {
  readonly file: string;
  readonly given: readonly Transferred[];
}

/** Keys from a file of `tribune kv export`, with a preview. */
export function ImportView({ folder }: { readonly folder: string }) {
  const [plan, setPlan] = useState<Plan | undefined>(undefined);
  const { attempt, busy, problem } = useAttempt();
  const reason = useSignal('');
  const preview = async (file: string, given: readonly Transferred[]): Promise<void> =>
    setPlan({ file, given, ...planImport(folder, given, await readEntries(folder)) });
  const choose = (file: File): Promise<void> =>
    attempt(async () => {
      setPlan(undefined);
      await preview(file.name, importOf(await file.text()));
    });
  const write = ({ file, given, writes }: Plan): Promise<void> =>
    attempt(async () => {
      try {
        await transact(writes, reason.value.trim() || `imported from ${file}`);
      } catch (error) {
        await preview(file, given).catch(() => undefined);
        throw error;
      }
      refresh();
      say(`Imported ${counted(writes.length, 'key')}`);
      go(withQuery({ do: undefined }), 'replace');
    });
  const changes = plan?.writes.map(({ key, index }): PlannedChange => ({
    Key: key,
    Action: index ? 'update' : 'create',
  }));
  return (
    <div class={styles.form}>
      <h2>Import keys</h2>
      <p class="quiet">All changes are written together, or none is.</p>
      <label>
        A file from <code>tribune kv export</code>, or from Export in this menu:{' '}
        <input
          type="file"
          accept=".json,application/json"
          disabled={busy !== false}
          onChange={({ currentTarget }) => void (currentTarget.files?.[0] && choose(currentTarget.files[0]))}
        />
      </label>
      {problem && (
        <p role="alert" class={styles.wrong}>
          {failureText('Nothing was imported', problem)}
        </p>
      )}
      {problem?.status === 413 && (
        <p>
          Split the file, or use <code>tribune kv import</code>, which writes it in parts.
        </p>
      )}
      {plan && changes && (
        <>
          <KeyChanges changes={changes} />
          {plan.sameCount > 0 && <p class="quiet">Unchanged: {counted(plan.sameCount, 'key')} of the file.</p>}
          <ReasonField text={reason} />
        </>
      )}
      <footer class={styles.buttons}>
        {plan && plan.writes.length > 0 && (
          <Button look="main" writes isOff={busy} onClick={() => void write(plan)}>
            Import {counted(plan.writes.length, 'key')}
          </Button>
        )}
        <ButtonLink to={withQuery({ do: undefined })}>Cancel</ButtonLink>
      </footer>
    </div>
  );
}
