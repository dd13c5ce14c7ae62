import { useAnswer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { Cell, List } from '../../parts/list';
import { count, counted, short } from '../../parts/number';
import { Section } from '../../parts/section';
import { Answered } from '../../parts/state-view';
import type { AnswerTo } from '../../api/request';
import { EVERY_MS } from './above-limits';
import styles from './limits.module.css';

type Report = AnswerTo<'GET /v1/operator/top'>;

/** Shows which tokens, machines and routes keep the servers busy. */
export function CostliestClients() {
  const isDenied = Boolean(missing('operator', 'read') || missing('acl', 'read'));
  const answer = useAnswer('GET /v1/operator/top', isDenied ? undefined : {}, { everyMs: EVERY_MS }).value;
  return (
    <Section title="Costliest clients">
      {isDenied ? (
        <p class={styles.note}>This list needs operator:read and acl:read.</p>
      ) : (
        <Answered answer={answer}>{(report) => <Costs report={report} />}</Answered>
      )}
    </Section>
  );
}

function Costs({ report: { Clients, ServersMissing } }: { readonly report: Report }) {
  return (
    <>
      {Clients.length > 0 && (
        <List
          label="Costliest clients"
          columns="minmax(200px, 2fr) minmax(160px, 2fr) 80px minmax(160px, 1fr)"
          headings={['Token and client', 'Route', 'Share', 'Requests']}
          items={Clients}
          keyOf={({ AccessorID, Client, Route }) => `${AccessorID} ${Client} ${Route}`}
        >
          {({ AccessorID, Description, Client, Route, Share, RequestsPerSecond, Waiting }) => (
            <>
              <Cell at="lead">
                <span class="cut" title={`${AccessorID} ${Client}`.trim()}>
                  <b>{Description || AccessorID || 'No token'}</b> {Client !== AccessorID && Client}
                </span>
              </Cell>
              <Cell at="detail">
                <span class="cut">{Route}</span>
              </Cell>
              <Cell at="value">{Math.round(Share * 100)} %</Cell>
              <Cell at="trend">
                {short(RequestsPerSecond)} per second{Waiting > 0 && `, ${count(Waiting)} waiting`}
              </Cell>
            </>
          )}
        </List>
      )}
      <p class={styles.note}>
        {Clients.length === 0
          ? 'The servers get almost no requests.'
          : 'Shares are measured over about ten seconds, in CPU time and bytes. On a busy server, clients above their share wait.'}
        {ServersMissing > 0 && ` The list omits ${counted(ServersMissing, 'server')} that did not respond.`}
      </p>
    </>
  );
}
