import { useAnswer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { Menu, MenuAction } from '../../parts/menu';
import { count, counted } from '../../parts/number';
import { Section } from '../../parts/section';
import { Answered } from '../../parts/state-view';
import { go, withQuery } from '../../shell/router';
import { askForEntry } from '../service/routing/named-entry';
import { AboveLimits, EVERY_MS, type Counts } from './above-limits';
import { clientLimit, commonLimit, type Limit } from './limit';
import { LimitList, type LimitRow } from './limit-list';
import styles from './limits.module.css';

const OF_EACH = 'control-plane-request-limit';
const OF_ALL = 'rate-limit';

/** Rate limits to the servers, and how many were above them. */
export function ClientLimits() {
  const ofEach = useAnswer('GET /v1/config/{kind}', { kind: OF_EACH }).value;
  const ofAll = useAnswer('GET /v1/config/{kind}', { kind: OF_ALL }).value;
  const limits = [...(ofEach.data ?? []).map(clientLimit), ...(ofAll.data ?? []).map(commonLimit)];
  const counts = useAnswer('GET /v1/operator/limits', limits.length > 0 ? {} : undefined, { everyMs: EVERY_MS }).value
    .data;
  return (
    <>
      <Section title="Requests to the servers">
        <Answered answer={ofEach}>
          {() =>
            limits.length === 0 ? (
              <NoLimits />
            ) : (
              <>
                <LimitList label="Rate limits of clients" rows={limits.map((limit) => rowOf(limit, counts))} />
                <p class={styles.note}>
                  The limits apply to each server separately. The counts begin when a server starts.
                  {counts?.ServersMissing
                    ? ` The counts omit ${counted(counts.ServersMissing, 'server')} that did not respond.`
                    : ''}
                </p>
              </>
            )
          }
        </Answered>
      </Section>
      {counts && <AboveLimits counts={counts} />}
    </>
  );
}

const NoLimits = () => (
  <p class={styles.note}>
    {missing('operator', 'read')
      ? 'Your token cannot see these limits: it needs operator:read.'
      : 'Clients have no rate limit. A limit for each client begins as a dry run, which only counts. A limit for all clients together is enforced at once.'}
  </p>
);

function rowOf(limit: Limit, counts: Counts | undefined): LimitRow {
  const { Refused = 0, Permitted = 0 } = counts?.Limits.find(({ Name }) => Name === limit.name) ?? {};
  const parts = [Refused && `${count(Refused)} rejected`, Permitted && `${count(Permitted)} in the dry run`];
  return {
    ...limit,
    to: withQuery({ entry: limit.kind, name: limit.name }),
    above: counts && { count: Refused + Permitted, text: parts.filter(Boolean).join(', ') || 'none' },
  };
}

export function NewLimit() {
  const isOff = missing('operator', 'write');
  return (
    <Menu icon="plus" title="New limit">
      <MenuAction isOff={isOff} onClick={askForLimit}>
        For each client…
      </MenuAction>
      <MenuAction isOff={isOff} onClick={() => go(withQuery({ entry: OF_ALL }))}>
        For all clients together…
      </MenuAction>
    </Menu>
  );
}

const askForLimit = (): void =>
  askForEntry(OF_EACH, {
    title: 'New limit for each client',
    text: 'You enter its rates next. In permissive mode it only counts, and in enforcing mode it rejects requests.',
    example: 'clients',
  });
