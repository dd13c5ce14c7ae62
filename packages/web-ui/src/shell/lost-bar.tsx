import type { Problem } from '../api/problem';
import { useAnswer } from '../live/answers';
import { ageMs, connection, currentAt, failure, isRefused, reconnect } from '../live/connection';
import { services } from '../live/tables';
import { Health } from '../parts/health';
import { clockText, spanText } from '../parts/time';
import { address, signInHref } from './router';
import styles from './lost-bar.module.css';

const LEADER_EVERY_MS = 3_000;

/** Says why the page is not live. */
export function LostBar() {
  const problem = failure.value;
  if (problem && isRefused.value) return <Refused problem={problem} />;
  const hasReason = problem !== undefined && problem.kind !== 'offline';
  return connection.value === 'lost' || (connection.value === 'late' && hasReason) ? <Outdated /> : null;
}

function Refused({ problem }: { readonly problem: Problem }) {
  const isExpired = problem.kind === 'token';
  const isSigningIn = address.value.place === 'sign-in';
  return (
    <p class={styles.bar} role="alert">
      <Health state="warning" isSilent />
      <span>{isExpired ? 'Your token has expired or was deleted.' : problem.message}</span>
      {isSigningIn ? <span /> : <a href={signInHref()}>{isExpired ? 'Sign in' : 'Use another token'}</a>}
    </p>
  );
}

/** Old data stays readable, with its time. A stream is silent without a leader, too, so the agent is asked which it is. */
function Outdated() {
  const leader = useAnswer('GET /v1/status/leader', {}, { everyMs: LEADER_EVERY_MS }).value;
  const reason =
    reasonOf(failure.value ?? leader.problem, leader.data) ?? `No connection for ${spanText(ageMs.value)}.`;
  return (
    <p class={styles.bar} role="alert">
      <Health state="warning" isSilent />
      <span>
        {reason} {services.isReady.value && `This is the state as of ${clockText(currentAt.value)}. `}Trying again.
      </span>
      <button type="button" onClick={reconnect}>
        Try now
      </button>
    </p>
  );
}

/** Returns undefined unless the agent has responded. */
function reasonOf(problem: Problem | undefined, leader: string | undefined): string | undefined {
  if (problem?.code === 'no-servers') return 'The agent responds, but reaches no server.';
  if (problem ? problem.code === 'no-leader' : leader === '')
    return 'The agent responds, but the servers have no leader.';
  return problem && problem.kind !== 'offline' ? `${problem.message.replace(/\.$/, '')}.` : undefined;
}
