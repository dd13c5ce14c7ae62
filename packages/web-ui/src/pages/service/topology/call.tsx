import { useAnswer } from '../../../live/answers';
import { Button } from '../../../parts/button';
import { Facts } from '../../../parts/facts';
import { Icon } from '../../../parts/icon';
import { Since } from '../../../parts/time';
import { serviceHref } from '../../../shell/service-href';
import { askToSet } from '../intentions/changes';
import type { Stat } from '../../../traffic/provider';
import { askToEdit } from '../intentions/edit-rule';
import { missingFor, nameOf } from '../intentions/names';
import { PathList } from '../intentions/path-rules';
import { accessOf, decidingRule, type Rule } from '../intentions/rule';
import type { Neighbour } from './neighbours';
import styles from './topology.module.css';

interface CallProps {
  readonly source: string;
  readonly destination: string;
  readonly other: Neighbour;
  readonly rules: readonly Rule[];
  /** How many requests there are, and how they go. */
  readonly stats?: readonly Stat[];
}

const TITLES = { allow: 'may call', some: 'may send some requests to', deny: 'may not call' } as const;

/** Why one service may call another or not, and the way to change it. */
export function Call({ source, destination, other, rules, stats = [] }: CallProps) {
  const { name, access, isRegistered } = other;
  const rule = decidingRule(rules, source, destination);
  const next = access === 'deny' ? 'allow' : 'deny';
  return (
    <aside class={styles.call}>
      <h2>{access === 'deny' ? `Why is ${source} denied?` : `${source} ${TITLES[access]} ${destination}`}</h2>
      <p>
        {isRegistered ? `${source} names ${destination} as an upstream. ` : ''}
        {rule ? 'This intention decides:' : 'No intention matches, so the default applies.'}
      </p>
      {rule && <RuleFacts rule={rule} />}
      {stats.length > 0 && <Facts facts={stats.map(({ label, value }) => [label, value])} />}
      {access === 'some' ? (
        rule && <Paths rule={rule} />
      ) : (
        <Button
          writes
          isOff={missingFor(destination)}
          onClick={() => askToSet({ source, destination, action: next, before: rule })}
        >
          <span class="cut">
            {next === 'allow' ? 'Allow' : 'Deny'} {source} → {destination}
          </span>
        </Button>
      )}
      <a href={serviceHref(name)}>Open {name}</a>
      <a href={serviceHref(destination, 'intentions')}>All intentions of {destination}</a>
    </aside>
  );
}

const Paths = ({ rule }: { readonly rule: Rule }) => (
  <>
    <PathList rule={rule} />
    <Button
      writes
      isOff={missingFor(rule.DestinationName)}
      onClick={() => askToEdit({ destination: rule.DestinationName, rule })}
    >
      Edit the paths
    </Button>
  </>
);

function RuleFacts({ rule }: { readonly rule: Rule }) {
  const access = accessOf(rule);
  // The rules for a destination are stored as one entry.
  const subject = `service-intentions/${rule.DestinationName}`;
  const [last] = useAnswer('GET /v1/events', { subject, limit: 1 }).value.data?.Events ?? [];
  return (
    <Facts
      facts={[
        ['From', nameOf(rule.SourceName)],
        ['To', nameOf(rule.DestinationName)],
        [
          'Action',
          <span class={styles.action}>
            {access === 'deny' && <Icon name="blocked" />}
            {access === 'some' ? 'by request' : access}
          </span>,
        ],
        ['Description', rule.Description],
        [
          'Last change',
          last && (
            <>
              <Since at={last.Time} /> ago{last.Author.Description && ` by ${last.Author.Description}`}
            </>
          ),
        ],
      ]}
    />
  );
}
