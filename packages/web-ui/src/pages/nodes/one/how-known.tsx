import { useAnswer } from '../../../live/answers';
import { Answered } from '../../../parts/state-view';
import { Moment, spanText } from '../../../parts/time';
import { href } from '../../../shell/router';
import { WEEK } from '../../service/timeline/timeline';
import { failureOf, type Step } from './failure';
import styles from './node-page.module.css';

const STEPS_MAX = 12;

/** From the last passing check to what failed with the node. */
export function HowKnown({ name }: { readonly name: string }) {
  const answer = useAnswer('GET /v1/health/timeline/node/{node}', { node: name, span: WEEK });
  const gossip = useAnswer('GET /v1/operator/gossip/log', { node: name }).value.data;
  return (
    <section>
      <h2>How the failure was detected</h2>
      <Answered answer={answer.value}>
        {(timeline) => {
          const steps = failureOf(timeline, gossip);
          return steps.length === 0 ? (
            <p class="quiet">It has been critical for more than seven days.</p>
          ) : (
            <ol class={styles.steps}>
              {steps.slice(0, STEPS_MAX).map((step) => (
                <StepView key={`${step.atMs} ${step.text}`} step={step} />
              ))}
              {steps.length > STEPS_MAX && (
                <li>
                  <a href={href('nodes', name, 'timeline')}>and {steps.length - STEPS_MAX} more</a>
                </li>
              )}
            </ol>
          );
        }}
      </Answered>
    </section>
  );
}

const StepView = ({ step: { atMs, text, note, isDecisive, passingMs } }: { readonly step: Step }) => (
  <li class={isDecisive ? styles.decisive : ''}>
    <Moment at={atMs} digits={3} />
    <span>
      {text}
      {passingMs !== undefined && <small> · passing for {spanText(passingMs)} before</small>}
      {note && <small> · {note}</small>}
    </span>
  </li>
);
