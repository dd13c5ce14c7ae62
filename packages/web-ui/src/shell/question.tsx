import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { problemOf } from '../api/problem';
import { urlOf } from '../api/request';
import { onScopeEnd } from '../api/scope';
import { commandInTenant } from '../api/tenancy';
import { refresh } from '../live/answers';
import { Button } from '../parts/button';
import { callText, commandText, type CallLine, type CommandLine } from '../parts/command-line';
import { copyText } from '../parts/copy';
import { settings } from '../settings';
import styles from './question.module.css';
import { address, datacenter, tenant } from './router';
import { tenantText } from './tenant';
import { say } from './toast';

export interface Question {
  /** `Drain payments-6?` */
  readonly title: string;
  readonly text?: ComponentChildren;
  /** What will happen, in numbers: `['Instances left', '3 of 6']`. */
  readonly facts?: readonly (readonly [name: string, value: ComponentChildren])[];
  /** Fields, for example for a reason. */
  readonly children?: ComponentChildren;
  /** What does the same in a terminal. */
  readonly commands?: () => readonly (CommandLine | CallLine)[];
  /** On the button: `Drain`. */
  readonly verb: string;
  /** A problem is shown in the dialog, which stays open. When it has worked, a sentence is told, or another dialog shown. */
  readonly act: () => Promise<string | Question | Explanation | void>;
}

/** Verbs that have the colour of a danger. */
const REMOVING = /^(Delete|Remove|Force to leave)$/;

/** Something to read, with nothing to decide. */
export type Explanation = Omit<Question, 'verb' | 'act' | 'commands'>;

const asked = signal<
  Question | (Explanation & { readonly [name in 'act' | 'verb' | 'commands']?: undefined }) | undefined
>(undefined);

const dismiss = (): void => void (asked.value = undefined);
onScopeEnd(dismiss);
addEventListener('popstate', dismiss);

/** Says what will happen before it happens. */
export const ask = (question: Question): void => void (asked.value = question);
export const explain = (explanation: Explanation): void => void (asked.value = explanation);

export const QuestionDialog = () => (asked.value ? <Open key={asked.value} question={asked.value} /> : null);

function Open({ question }: { readonly question: NonNullable<typeof asked.value> }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const next = useRef<Question | Explanation | undefined>(undefined);
  const hasBegun = useRef(false);
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(false);
  // The browser gives the focus back when the dialog is closed.
  useLayoutEffect(() => dialog.current!.showModal(), []);
  const act = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (!question.act) return dialog.current?.close();
    if (hasBegun.current) return;
    hasBegun.current = true;
    setProblem('');
    setBusy(true);
    try {
      const result = await question.act();
      refresh();
      if (typeof result === 'object') next.current = result;
      dialog.current?.close();
      if (typeof result === 'string') say(result);
    } catch (error) {
      // The dialog may have been closed meanwhile.
      (dialog.current ? setProblem : say)(problemOf(error).message);
      hasBegun.current = false;
      setBusy(false);
    }
  };
  return (
    <dialog
      ref={dialog}
      class={styles.question}
      aria-labelledby="question"
      // A link leads to another page, which the dialog would cover.
      onClick={({ target }) => (target as Element).closest('a') && dialog.current!.close()}
      onClose={() => (asked.value = next.current)}
    >
      <form onSubmit={(event) => void act(event)}>
        <h2 id="question">{question.title}</h2>
        <Where />
        {question.text && <p>{question.text}</p>}
        {question.facts && (
          <dl>
            {question.facts.map(([name, value]) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{value}</dd>
              </div>
            ))}
          </dl>
        )}
        {question.children}
        <footer>
          {problem && (
            <p role="alert" class={styles.problem} ref={reveal}>
              {problem}
            </p>
          )}
          {question.commands && <CopyCommands commands={question.commands} />}
          <Button autofocus={!question.children} onClick={() => dialog.current!.close()}>
            {question.act ? 'Cancel' : 'Close'}
          </Button>
          {question.act && (
            <Button
              look={REMOVING.test(question.verb) ? 'danger' : 'main'}
              type="submit"
              writes
              isOff={isBusy && 'In progress…'}
            >
              {question.verb}
            </Button>
          )}
        </footer>
      </form>
    </dialog>
  );
}

/** Below a long form, a problem would be behind the buttons. */
const reveal = (element: Element | null): void => element?.scrollIntoView({ block: 'nearest' });

/** What these pages change belongs to no namespace. */
const ABOVE_NAMESPACES = ['raft', 'gossip', 'peers', 'namespaces', 'limits'];

/** Names the namespace and the datacenter, where there is more than one. The page that shows them is covered. */
function Where() {
  const hasNamespace = settings.tenants && !ABOVE_NAMESPACES.includes(address.value.place);
  const parts = [
    ...(hasNamespace ? [`the namespace ${tenantText(tenant.value)}`] : []),
    ...(datacenter.value === settings.datacenter ? [] : [`the datacenter ${datacenter.value}`]),
  ];
  return parts.length > 0 ? <p class={styles.where}>In {parts.join(' of ')}</p> : null;
}

/** With what the user has typed until now. */
function CopyCommands({ commands }: { readonly commands: NonNullable<Question['commands']> }) {
  const copy = (): void => {
    const [here, home] = [datacenter.peek(), settings.datacenter];
    const withDatacenter = (line: CommandLine): CommandLine =>
      here === home ? line : { ...line, flags: { ...line.flags, datacenter: here } };
    void copyText(
      commands()
        .map((line) =>
          'name' in line
            ? commandInTenant(commandText(withDatacenter(line)))
            : callText({ ...line, path: urlOf(line) }, location.origin, settings.acls),
        )
        .join('\n'),
    );
  };
  return (
    <span class={styles.command}>
      <Button look="quiet" icon="copy" onClick={copy}>
        Copy as command
      </Button>
    </span>
  );
}
