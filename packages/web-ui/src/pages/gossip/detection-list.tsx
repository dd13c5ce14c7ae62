import { useAnswer } from '../../live/answers';
import { Health } from '../../parts/health';
import { Cell, List } from '../../parts/list';
import { Section } from '../../parts/section';
import { Answered, Empty } from '../../parts/state-view';
import { Moment } from '../../parts/time';
import { href } from '../../shell/router';
import { stateAfter, textOf, type Detection } from './detection';

const EVERY_MS = 2_000;
const COLUMNS = 'minmax(200px, 2fr) minmax(0, 3fr) 160px';

const SORT_VALUES = {
  Member: ({ Node }: Detection) => Node,
  'What happened': textOf,
  Time: ({ Time }: Detection) => Time,
};

/** Who did not answer whom, and what came of it. The agent that serves this page has noticed it or heard of it. */
export function DetectionList({ pool }: { readonly pool: 'lan' | 'wan' }) {
  const answer = useAnswer('GET /v1/operator/gossip/log', { wan: pool === 'wan' || undefined }, { everyMs: EVERY_MS });
  return (
    <Section title="Joins, failures and suspicions" aside="since this agent started">
      <Answered answer={answer.value}>
        {(steps) =>
          steps.length === 0 ? (
            <Empty>
              <p>No member has joined, left or been suspected.</p>
            </Empty>
          ) : (
            <List
              label="Joins, failures and suspicions"
              columns={COLUMNS}
              headings={['Member', 'What happened', ['Time', 'end']]}
              items={steps}
              keyOf={({ Time, Node, Event, By }) => `${Time} ${Node} ${Event} ${By}`}
              sortValues={SORT_VALUES}
            >
              {(step) => <Cells step={step} pool={pool} />}
            </List>
          )
        }
      </Answered>
    </Section>
  );
}

const Cells = ({ step, pool }: { readonly step: Detection; readonly pool: 'lan' | 'wan' }) => (
  <>
    <Cell at="lead" to={pool === 'lan' ? href('nodes', step.Node) : undefined}>
      <Health state={stateAfter(step)} isSilent />
      <b class="cut" title={step.Node}>
        {step.Node}
      </b>
    </Cell>
    <Cell at="detail">
      <span class="cut" title={textOf(step)}>
        {textOf(step)}
      </span>
    </Cell>
    <Cell at="value" align="end">
      <Moment at={step.Time} />
    </Cell>
  </>
);
