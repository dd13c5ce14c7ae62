import { useState } from 'preact/hooks';
import { keepState, keptState } from '../../live/kept-state';
import { missing } from '../../live/permissions';
import { Button } from '../../parts/button';
import { Choices } from '../../parts/choices';
import { Editor } from '../../parts/editor/editor';
import { Field } from '../../parts/field';
import { address, go } from '../../shell/router';
import { say } from '../../shell/toast';
import { useShortcuts } from '../../shell/use-shortcuts';
import { PROPOSED, write } from './entry';
import { folderHref, keyHref } from './kv-place';
import { RulesNote } from './rules/rules-note';
import { useKeyRules } from './rules/use-rules';
import { SheetHead } from './sheet-head';
import { useAttempt } from './use-attempt';
import { base64Of, bytesIn, formatOf, FORMATS, problemIn, type Format } from './value';
import styles from './kv.module.css';

const choices = (Object.keys(FORMATS) as Format[]).map((value) => ({ value, title: FORMATS[value] }));

interface Draft {
  readonly key: string;
  readonly text: string;
  readonly reason: string;
  /** Chosen by the user. It decides which bytes the text stands for. */
  readonly format?: Format;
}

function useNewKey(folder: string): readonly [Draft, (change: Partial<Draft>) => void, () => void] {
  const name = `new key in ${folder}`;
  const [draft, setDraft] = useState<Draft>(() => {
    const kept = keptState<Draft>(name) ?? { key: folder, text: '', reason: '' };
    return { ...kept, key: address.peek().query.get('key') ?? kept.key };
  });
  const change = (members: Partial<Draft>): void => {
    const next = { ...draft, ...members };
    keepState(name, next.text === '' ? undefined : next);
    setDraft(next);
  };
  return [draft, change, () => keepState(name, undefined)];
}

/** `/ui/<dc>/kv/<folder>/create?key=<suggested>` */
export function CreateView({ folder }: { readonly folder: string }) {
  const [{ key, text, reason, format: chosen }, change, drop] = useNewKey(folder);
  const { attempt, busy, problem, forget } = useAttempt();
  const format = chosen ?? formatOf(key, new TextEncoder().encode(text));
  const fault = problemIn(text, format);
  const isOff = busy || missing('key', 'write', key) || (key === '' && 'Enter a name.');
  const ownFolder = key.slice(0, key.lastIndexOf('/') + 1);
  const { NeedsApproval: needsApproval } = useKeyRules(key);
  const create = (): Promise<void> =>
    attempt(async () => {
      const bytes = bytesIn(text, format);
      if (!bytes || isOff) return;
      const done = await write(key, { value: base64Of(bytes), flags: '0', index: 0, message: reason.trim() });
      drop();
      say(done === 'proposed' ? PROPOSED : `Created ${key}`);
      // A proposed key is not there yet: its folder shows what waits.
      const isFolder = done === 'proposed' || (key === ownFolder && bytes.length === 0);
      go(isFolder ? folderHref(ownFolder) : keyHref(key), 'replace');
    });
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
          value={key}
          onInput={(next) => (change({ key: next }), forget())}
          problem={problem?.message}
          autofocus
        />
        <Field
          label="Reason, for the history"
          placeholder="Optional"
          value={reason}
          onInput={(next) => change({ reason: next })}
        />
        <div>
          <Choices label="Format" value={format} onChange={(next) => change({ format: next })} choices={choices} />
        </div>
      </div>
      <p class={styles.hint}>
        <span class={fault && styles.wrong}>{fault ?? 'Value'}</span>
      </p>
      <div class={styles.body}>
        <Editor
          label="Value"
          value={text}
          language={format === 'binary' ? 'text' : format}
          onInput={(next) => change({ text: next })}
        />
      </div>
    </section>
  );
}
