import { useSignal } from '@preact/signals';
import { useState } from 'preact/hooks';
import { problemOf } from '../../api/problem';
import { call } from '../../api/request';
import { refresh } from '../../live/answers';
import { Button, ButtonLink } from '../../parts/button';
import { Field } from '../../parts/field';
import { counted } from '../../parts/number';
import { go, withQuery } from '../../shell/router';
import { say } from '../../shell/toast';
import { tryWrite } from './entry';
import { KeyChanges, type PlannedChange } from './key-changes';
import styles from './kv.module.css';
import { importOf, type Transferred } from './transfer';
import { bytesOf } from './value';

interface Plan {
  readonly file: string;
  readonly writes: readonly (Transferred & { readonly index: number })[];
  /** They have the same value and flags already. */
  readonly sameCount: number;
}

/** Writes at the same time. */
const PARALLEL = 8;

/** Compares a file with what there is. */
async function planOf(folder: string, file: File): Promise<Plan> {
  const given = importOf(await file.text());
  const outside = given.find(({ key }) => !key.startsWith(folder));
  if (outside) throw new Error(`${outside.key} is not in ${folder}. Import the file at the root`);
  const entries = await call('GET /v1/kv/{key}', { key: folder, recurse: true }).catch((error: unknown) => {
    if (problemOf(error).kind === 'missing') return [];
    throw error;
  });
  const known = new Map(entries.map((entry) => [entry.Key, entry]));
  const writes = given
    .filter(({ key, flags, value }) => {
      const entry = known.get(key);
      return !entry || (entry.Value ?? '') !== value || String(entry.Flags) !== flags;
    })
    .map((one) => ({ ...one, index: known.get(one.key)?.ModifyIndex ?? 0 }));
  return { file: file.name, writes, sameCount: given.length - writes.length };
}

/** Returns the keys that somebody else has changed since the preview: they stay as they are. */
async function run({ writes }: Plan, message: string): Promise<readonly string[]> {
  const refused: string[] = [];
  const rest = writes.values();
  const work = async (): Promise<void> => {
    for (const { key, value, flags, index } of rest)
      if (!(await tryWrite(key, { value: bytesOf(value), flags, index, message }))) refused.push(key);
  };
  await Promise.all(Array.from({ length: PARALLEL }, work));
  return refused;
}

/** Keys from a file of `tribune kv export`, with a preview. */
export function ImportView({ folder }: { readonly folder: string }) {
  const [plan, setPlan] = useState<Plan | undefined>(undefined);
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(false);
  const reason = useSignal('');
  const attempt = async (task: () => Promise<void>): Promise<void> => {
    setBusy(true);
    setProblem('');
    await task().catch((error: unknown) => setProblem(problemOf(error).message));
    setBusy(false);
  };
  const choose = (file: File): Promise<void> =>
    attempt(async () => {
      setPlan(undefined);
      setPlan(await planOf(folder, file));
    });
  const write = (ready: Plan): Promise<void> =>
    attempt(async () => {
      const refused = await run(ready, reason.value.trim() || `imported from ${ready.file}`);
      refresh();
      if (refused.length > 0) throw new Error(`Changed meanwhile, so not written: ${refused.slice(0, 10).join(', ')}`);
      say(`Imported ${counted(ready.writes.length, 'key')}`);
      go(withQuery({ do: undefined }), 'replace');
    });
  const changes = plan?.writes.map(({ key, index }): PlannedChange => ({
    Key: key,
    Action: index ? 'update' : 'create',
  }));
  return (
    <div class={styles.form}>
      <h2>Import keys</h2>
      <label>
        A file from <code>tribune kv export</code>, or from Export in this menu:{' '}
        <input
          type="file"
          accept=".json,application/json"
          onChange={({ currentTarget }) => void (currentTarget.files?.[0] && choose(currentTarget.files[0]))}
        />
      </label>
      {problem && (
        <p role="alert" class={styles.wrong}>
          {problem}
        </p>
      )}
      {plan && changes && (
        <>
          <KeyChanges changes={changes} />
          {plan.sameCount > 0 && <p class="quiet">Unchanged: {counted(plan.sameCount, 'key')} of the file.</p>}
          <Field label="Reason, for the history" value={reason.value} onInput={(text) => (reason.value = text)} />
        </>
      )}
      <footer class={styles.buttons}>
        {plan && plan.writes.length > 0 && (
          <Button look="main" writes isOff={isBusy && 'In progress…'} onClick={() => void write(plan)}>
            Import {counted(plan.writes.length, 'key')}
          </Button>
        )}
        <ButtonLink to={withQuery({ do: undefined })}>Cancel</ButtonLink>
      </footer>
    </div>
  );
}
