import { useState } from 'preact/hooks';
import { call, type RowOf } from '../../api/request';
import { useAnswer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { Button } from '../../parts/button';
import { Diff } from '../../parts/diff/diff';
import { Health } from '../../parts/health';
import { Since, spanText } from '../../parts/time';
import { ask } from '../../shell/question';
import { keyHref } from './kv-place';
import styles from './kv.module.css';
import { bytesOf, formatOf, shownAs } from './value';

type Change = RowOf<'GET /v1/key-changes'>;

/** Changes that do not hold for everybody yet: of one key, or of all in a folder. */
export function PendingChanges({ name }: { readonly name: string }) {
  const { data = [] } = useAnswer('GET /v1/key-changes', { prefix: name }).value;
  const isFolder = name === '' || name.endsWith('/');
  return (
    <>
      {data
        .filter(({ Key }) => isFolder || Key === name)
        .map((change) => (
          <PendingChange key={`${change.State} ${change.Key}`} change={change} isListed={isFolder} />
        ))}
    </>
  );
}

function PendingChange({ change, isListed }: { readonly change: Change; readonly isListed: boolean }) {
  const [isOpen, setOpen] = useState(false);
  const { Key, State } = change;
  const isOff = missing('key', 'write', Key);
  return (
    <>
      <div class={styles.bar} role="status">
        <Health state="warning" isSilent />
        <span>
          {isListed && (
            <>
              <a href={keyHref(Key)}>{Key}</a>:{' '}
            </>
          )}
          <Sentence change={change} />
        </span>
        <Button onClick={() => setOpen(!isOpen)}>{isOpen ? 'Hide' : 'Compare'}</Button>
        {State === 'waiting' && (
          <Button look="main" writes isOff={isOff} onClick={() => askStep(change, 'approve')}>
            Approve
          </Button>
        )}
        {State === 'staged' && (
          <Button look="main" writes isOff={isOff} onClick={() => askStep(change, 'release')}>
            Give it to all
          </Button>
        )}
        <Button writes isOff={isOff} onClick={() => askStep(change, State === 'staged' ? 'takeBack' : 'withdraw')}>
          {State === 'staged' ? STEPS.takeBack.verb : STEPS.withdraw.verb}
        </Button>
      </div>
      {isOpen && <ChangeDiff change={change} />}
    </>
  );
}

function ChangeDiff({ change: { Key, Before, Value } }: { readonly change: Change }) {
  const shown = (value: string | null): string => shownAs(bytesOf(value ?? ''), formatOf(Key, bytesOf(value ?? '')));
  return (
    <Diff
      label={`What the change of ${Key} does`}
      before={shown(Before)}
      after={shown(Value)}
      language={languageOf(Key, Value ?? Before)}
    />
  );
}

function languageOf(key: string, value: string | null) {
  const format = formatOf(key, bytesOf(value ?? ''));
  return format === 'binary' ? 'text' : format;
}

const groupText = (choice: string): string =>
  choice.endsWith('%') ? `${choice} of the machines` : `clients with ${choice}`;

function Sentence({ change }: { readonly change: Change }) {
  const { State, First, Until, Reason, Author, AuthorName, Time, Value, Ended, Service } = change;
  const author = AuthorName || Author.slice(0, 8) || 'Somebody';
  const reason = Reason && `: ${Reason}`;
  const clients = First?.map(groupText).join(' and ');
  if (State === 'outdated') return <>The change that {author} proposed is outdated, as the key was written since.</>;
  if (State === 'ended')
    return (
      <>
        The value for {clients} has gone back: {Ended}.
      </>
    );
  if (State === 'waiting')
    return (
      <>
        {author} wants {Value === null ? 'to delete the key' : 'another value'}
        {clients && `, first for ${clients}`} (<Since at={Time} /> ago){reason}. A second person has to approve it.
      </>
    );
  const left = spanText(Math.max(0, Date.parse(Until ?? '') - Date.now()));
  return (
    <>
      Only {clients} have a new value from {author}
      {reason}. It goes back in {left}
      {Service && `, or when more instances of ${Service} fail`}.
    </>
  );
}

const STEPS = {
  approve: {
    title: 'Approve the change of',
    verb: 'Approve',
    text: 'You are the second person: the change is in your name, too.',
    done: 'Approved',
  },
  release: {
    title: 'Give all clients the new value of',
    verb: 'Give it to all',
    text: '',
    done: 'All clients have it',
  },
  takeBack: {
    title: 'Take back the new value of',
    verb: 'Take it back',
    text: 'Clients that have it get the value of all others.',
    done: 'All clients have the same value',
  },
  withdraw: { title: 'Withdraw the change of', verb: 'Withdraw', text: '', done: 'Withdrawn' },
} as const;

/** The dialog shows the change that it names in its request, so a change that replaces it meanwhile is not written. */
function askStep(change: Change, name: keyof typeof STEPS): void {
  const { Key: key, ID: id } = change;
  const { title, verb, text, done } = STEPS[name];
  const step = name === 'takeBack' ? 'withdraw' : name;
  const writesValue = step !== 'withdraw';
  ask({
    title: `${title} ${key}?`,
    text,
    children: writesValue && <ChangeDiff change={change} />,
    commands: () => [{ name: `kv ${step}`, ...(writesValue && { flags: { id } }), args: [key] }],
    verb,
    async act() {
      if (writesValue) await call(`PUT /v1/key-change/${step}/{key}`, { key, id });
      else await call('PUT /v1/key-change/withdraw/{key}', { key });
      return done;
    },
  });
}
