import { signal } from '@preact/signals';
import { useAnswer } from '../../../live/answers';
import { PageHead } from '../../../parts/page-head';
import { Answered } from '../../../parts/state-view';
import { TextField } from '../../../parts/text-field';
import { ask } from '../../../shell/question';
import { go, withQuery } from '../../../shell/router';
import { kindNamed } from './entry';
import { EntryView, type EntryProps } from './entry-view';

type Named = Omit<EntryProps, 'entry'>;

/** An entry that belongs to no service. If there is none yet, the editor begins with a template. */
export function NamedEntry(props: Named) {
  const answer = useAnswer('GET /v1/config/{kind}/{name}', { kind: props.kind, name: props.name }).value;
  if (answer.problem?.kind === 'missing') return <EntryView {...props} entry={undefined} />;
  return <Answered answer={answer}>{(entry) => <EntryView {...props} entry={entry} />}</Answered>;
}

/** @param above the page that lists it */
export const EntryPage = ({ kind, name, above }: Named & { readonly above: readonly [title: string, to: string] }) => (
  <>
    <PageHead title={kindNamed(kind)?.only ? kind : name} trail={[above]} />
    <NamedEntry key={`${kind} ${name}`} kind={kind} name={name} />
  </>
);

/** Asks for the name of a new entry, and opens `?entry=<kind>&name=<name>`. */
export function askForEntry(kind: string, words: Readonly<Record<'title' | 'text' | 'example', string>>): void {
  const name = signal('');
  ask({
    title: words.title,
    text: words.text,
    children: <TextField label="Name" text={name} placeholder={words.example} autofocus />,
    verb: 'Next',
    act: async () => {
      if (name.value.trim() === '') throw new Error('Enter a name.');
      go(withQuery({ entry: kind, name: name.value.trim() }));
    },
  });
}
