import { useEffect, useMemo, useState } from 'preact/hooks';
import type { AnswerTo } from '../../api/request';
import { Dial, Dials } from '../../parts/dials/dial';
import { useReadings } from '../../parts/dials/use-readings';
import { Cell, List } from '../../parts/list';
import { short } from '../../parts/number';
import { Section } from '../../parts/section';
import { Since } from '../../parts/time';
import { datacenter, hrefIn } from '../../shell/router';
import styles from './limits.module.css';

export type Counts = AnswerTo<'GET /v1/operator/limits'>;

export const EVERY_MS = 5_000;

/** Shows how many requests are above a limit, and which clients send them. */
export function AboveLimits({ counts }: { readonly counts: Counts }) {
  const rates = useRates(counts);
  const { Clients } = counts;
  return (
    <Section title="Above a limit">
      <Dials>
        <Dial
          title="All clients together"
          value={rates.length === 0 ? '–' : short(rates.at(-1)!)}
          unit="requests per second"
          values={rates}
        />
      </Dials>
      {!Clients && (
        <p class={styles.note}>The names of the clients need acl:read. They are in the servers' logs, too.</p>
      )}
      {Clients && Clients.length > 0 && (
        <List
          label="Clients above a limit"
          columns="minmax(200px, 2fr) minmax(120px, 1fr) 80px 120px"
          headings={['Client', 'Limit', 'Requests', 'Last reported']}
          items={Clients}
          keyOf={({ Limit, Client, Op }) => `${Limit} ${Client} ${Op}`}
        >
          {({ Limit, Client, Token, Op, Time }) => (
            <>
              <Cell at="lead" to={Token && pageOf(Token)}>
                <b class="cut" title={Client}>
                  {Token?.Description || Client}
                </b>
              </Cell>
              <Cell at="detail">
                <span class="cut">{Limit}</span>
              </Cell>
              <Cell at="value">{Op}s</Cell>
              <Cell at="trend">
                <span>
                  <Since at={Time} /> ago
                </span>
              </Cell>
            </>
          )}
        </List>
      )}
    </Section>
  );
}

type LimitedToken = NonNullable<NonNullable<Counts['Clients']>[number]['Token']>;

const pageOf = ({ Partition: partition, Namespace: namespace, AccessorID }: LimitedToken): string =>
  hrefIn({ partition, namespace }, datacenter.value, 'access', 'tokens', AccessorID);

/** An unchanged answer is not delivered again, so a long silence counts as a sample, too. */
function useRates(counts: Counts): readonly number[] {
  const [silences, setSilences] = useState(0);
  const sample = useMemo(() => sampleOf(counts), [counts, silences]);
  useEffect(() => {
    const timer = setTimeout(() => setSilences(silences + 1), 2.5 * EVERY_MS);
    return () => clearTimeout(timer);
  }, [sample]);
  // Totals of different sets of servers cannot be compared.
  return useReadings(sample, (before, now, seconds) =>
    before?.missing === now.missing ? Math.max(0, now.total - before.total) / seconds : undefined,
  );
}

const sampleOf = ({ Limits, ServersMissing }: Counts) => ({
  total: Limits.reduce((sum, { Refused, Permitted }) => sum + Refused + Permitted, 0),
  missing: ServersMissing,
});
