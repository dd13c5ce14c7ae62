import { useSignal } from '@preact/signals';
import { useState } from 'preact/hooks';
import { problemOf } from '../../api/problem';
import { keepState, keptState } from '../../live/kept-state';
import { missing } from '../../live/permissions';
import { Button } from '../../parts/button';
import { Choices } from '../../parts/choices';
import { Editor } from '../../parts/editor/editor';
import { Field } from '../../parts/field';
import { address, go } from '../../shell/router';
import { say } from '../../shell/toast';
import { useShortcuts } from '../../shell/use-shortcuts';
import { propose, PROPOSED, write } from './entry';
import { folderHref, keyHref } from './kv-place';
import { RulesNote } from './rules/rules-note';
import { useKeyRules } from './rules/use-rules';
import { SheetHead } from './sheet-head';
import { bytesIn, formatOf, FORMATS, problemIn, type Format } from './value';
import styles from './kv.module.css';

const choices = (Object.keys(FORMATS) as Format[]).map((value) => ({ value, title: FORMATS[value] }));

interface Draft {
  readonly key: string;
  readonly text: string;
}

/** `/ui/<dc>/kv/<folder>/create?key=<suggested>` */
export function CreateView({ folder }: { readonly folder: string }) {
  const draftName = `new key in ${folder}`;
  const kept = keptState<Draft>(draftName);
  const key = useSignal(address.peek().query.get('key') ?? kept?.key ?? folder);
  const text = useSignal(kept?.text ?? '');
  const keep = (): void =>
    keepState<Draft>(draftName, text.value === '' ? undefined : { key: key.value, text: text.value });
  const reason = useSignal('');
  const [chosen, setChosen] = useState<Format | undefined>(undefined);
  const [problem, setProblem] = useState('');
  const format = chosen ?? formatOf(key.value, new TextEncoder().encode(text.value));
  const fault = problemIn(text.value, format);
  const isOff = missing('key', 'write', key.value) || (key.value === folder && folder === '' && 'Enter a name.');
  const ownFolder = key.value.slice(0, key.value.lastIndexOf('/') + 1);
  const { NeedsApproval: needsApproval } = useKeyRules(key.value);
  const create = async (): Promise<void> => {
    const value = bytesIn(text.value, format);
    if (!value || isOff) return;
    try {
      await (needsApproval ? propose : write)(key.value, { value, flags: '0', index: 0, message: reason.value.trim() });
      keepState(draftName, undefined);
      say(needsApproval ? PROPOSED : `Created ${key.value}`);
      // A proposed key is not there yet: its folder shows what waits.
      go(needsApproval || key.value.endsWith('/') ? folderHref(ownFolder) : keyHref(key.value), 'replace');
    } catch (error) {
      setProblem(problemOf(error).message);
    }
  };
  useShortcuts([{ keys: 'ctrl+s', title: 'Create', run: () => void create() }]);
  return (
    <section class={styles.sheet}>
      <SheetHead name={`${folder}New key`}>
        <Button look="main" writes isOff={isOff || (format === 'binary' && fault)} onClick={() => void create()}>
          {needsApproval ? 'Propose' : 'Create'}
        </Button>
      </SheetHead>
      <RulesNote name={ownFolder} />
      <div class={styles.form}>
        <Field
          label="Key: slashes separate prefixes"
          value={key.value}
          onInput={(name) => ((key.value = name), keep(), setProblem(''))}
          problem={problem}
          autofocus
        />
        <Field
          label="Reason, for the history"
          placeholder="Optional"
          value={reason.value}
          onInput={(next) => (reason.value = next)}
        />
        <div>
          <Choices label="Format" value={format} onChange={setChosen} choices={choices} />
        </div>
      </div>
      <p class={styles.hint}>
        <span class={fault && styles.wrong}>{fault ?? 'Value'}</span>
      </p>
      <div class={styles.body}>
        <Editor
          label="Value"
          value={text.value}
          language={format === 'binary' ? 'text' : format}
          onInput={(next) => ((text.value = next), keep())}
        />
      </div>
    </section>
  );
}
