import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useAnswer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { Button, ButtonLink } from '../../parts/button';
import { Health } from '../../parts/health';
import { tokenName } from '../../parts/history/version';
import { count, counted } from '../../parts/number';
import { Since, spanText } from '../../parts/time';
import { href } from '../../shell/router';
import { ChangeDiff } from './change-diff';
import { askStep, STEPS } from './change-questions';
import { keyHref } from './kv-place';
import styles from './kv.module.css';
import { useChanges, type Change } from './use-changes';

/** More would push the keys of a folder off the screen. */
const LISTED_MAX = 2;
const NODES_SHOWN = 20;

/** Changes that do not hold for everybody yet: of one key, or of all in a folder. */
export function PendingChanges({ name, isFolder = false }: { readonly name: string; readonly isFolder?: boolean }) {
  const changes = useChanges(name, isFolder);
  if (changes.length > LISTED_MAX)
    return (
      <div class={styles.bar} role="status">
        <Health state="warning" isSilent />
        <span>There are {count(changes.length)} proposals and canary values under this prefix.</span>
        <ButtonLink to={`${href('approvals')}?filter=${encodeURIComponent(name)}`}>Review them</ButtonLink>
      </div>
    );
  return (
    <>
      {changes.map((change) => (
        <PendingChange key={`${change.State} ${change.Key}`} change={change} isListed={isFolder} />
      ))}
    </>
  );
}

interface PendingChangeProps {
  readonly change: Change;
  /** It stands among the changes of other keys, and so names its own. */
  readonly isListed: boolean;
  /** A checkbox. With it, the difference is shown from the start. */
  readonly box?: ComponentChildren;
}

export function PendingChange({ change, isListed, box }: PendingChangeProps) {
  const [isOpen, setOpen] = useState(box !== undefined);
  const { Key, State } = change;
  const isOff = missing('key', 'write', Key);
  return (
    <>
      <div class={styles.bar} role="status">
        {box ?? <Health state="warning" isSilent />}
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
          <Button look="main" writes isOff={isOff} onClick={() => askStep([change], 'approve')}>
            Approve
          </Button>
        )}
        {State === 'staged' && (
          <Button look="main" writes isOff={isOff} onClick={() => askStep([change], 'release')}>
            Release to all
          </Button>
        )}
        <Button writes isOff={isOff} onClick={() => askStep([change], State === 'staged' ? 'takeBack' : 'withdraw')}>
          {State === 'staged' ? STEPS.takeBack.verb : STEPS.withdraw.verb}
        </Button>
      </div>
      {isOpen && change.First && (State === 'staged' || State === 'waiting') && <CanaryNodes change={change} />}
      {isOpen && <ChangeDiff change={change} />}
    </>
  );
}

/** Tells who has which value. */
function CanaryNodes({ change: { Key, State, First } }: { readonly change: Change }) {
  const { data, isFiltered } = useAnswer('GET /v1/key-change/nodes/{key}', { key: Key }, { everyMs: 10_000 }).value;
  if (!data || First?.every((choice) => choice.startsWith('token='))) return null;
  const more = data.length > NODES_SHOWN ? ` and ${count(data.length - NODES_SHOWN)} more` : '';
  return (
    <p class={styles.reach}>
      {data.length === 0
        ? `No node${isFiltered ? ' that your token may read' : ''} matches.`
        : `Clients on ${counted(data.length, 'node')} ${State === 'staged' ? 'have' : 'will get'} the new value: ${data.slice(0, NODES_SHOWN).join(', ')}${more}.`}
    </p>
  );
}

const groupText = (choice: string): string =>
  choice.endsWith('%') ? `${choice} of the machines` : `clients with ${choice}`;

function wishOf({ Value, Before, Flags, BeforeFlags = Flags }: Change): string {
  if (Value === null) return 'to delete the key';
  if (Before === null) return 'to create the key';
  if (String(Flags) === String(BeforeFlags)) return Value === Before ? 'to write the same value' : 'another value';
  return Value === Before ? 'other flags' : 'another value and other flags';
}

function Sentence({ change }: { readonly change: Change }) {
  const { State, First, Until, Reason, Author, AuthorName, Time, Ended, Service } = change;
  const author = AuthorName || tokenName(Author) || 'Somebody';
  const reason = Reason && `: ${Reason}`;
  const clients = First?.map(groupText).join(' and ');
  if (State === 'outdated') return <>The change that {author} proposed is outdated, as the key was written since.</>;
  if (State === 'ended')
    return (
      <>
        The value for {clients} was rolled back: {Ended}.
      </>
    );
  if (State === 'waiting')
    return (
      <>
        {author} wants {wishOf(change)}
        {clients && `, first for ${clients}`} (<Since at={Time} /> ago){reason}. A second token has to approve it.
      </>
    );
  const left = spanText(Math.max(0, Date.parse(Until ?? '') - Date.now()));
  return (
    <>
      Only {clients} have a new value from {author}
      {reason}. It is rolled back in {left}
      {Service && `, or when more instances of ${Service} fail`}.
    </>
  );
}
