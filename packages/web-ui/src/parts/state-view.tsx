import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Problem } from '../api/problem';
import { refresh, type Answer } from '../live/answers';
import { href } from '../shell/router';
import { Button } from './button';
import { count } from './number';
import { Denied } from './denied';
import styles from './state-view.module.css';

/** Most answers are there before this time, and nothing flickers. Milliseconds. */
const LOADING_MS = 150;

/** Lines in the shape of rows. */
export function Loading({ lines = 8 }: { readonly lines?: number }) {
  const [isVisible, setVisible] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setVisible(true), LOADING_MS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div class={styles.loading} role="progressbar" aria-label="Loading">
      {isVisible && Array.from({ length: lines }, (_, at) => <i key={at} />)}
    </div>
  );
}

/** Nothing to show, and why. */
export const Empty = ({ title, children }: { readonly title?: string; readonly children?: ComponentChildren }) => (
  <div class={styles.empty}>
    {title && <h2>{title}</h2>}
    {children}
  </div>
);

/** A filter hides everything: `No service matches. 73 are hidden by this filter.` */
export const NoMatch = ({
  what,
  hidden,
  onClear,
}: {
  readonly what: string;
  readonly hidden: number;
  readonly onClear: () => void;
}) => (
  <Empty>
    <p>
      No {what} matches. {count(hidden)} {hidden === 1 ? 'is' : 'are'} hidden by this filter.{' '}
      <button type="button" class={styles.link} onClick={onClear}>
        Clear it
      </button>
    </p>
  </Empty>
);

/** The token may not see everything. Never how much, and never a name. */
export const Filtered = () => (
  <p class="note">
    Your token may not see some of these. <a href={href('access', 'why')}>Why?</a>
  </p>
);

export function ProblemView({ problem }: { readonly problem: Problem }) {
  if (problem.kind === 'denied') return <Denied problem={problem} />;
  return (
    <Empty title={TITLES[problem.kind]}>
      <p>{problem.message}</p>
      <p class="note">
        <code>{problem.request}</code>
      </p>
      <Button onClick={refresh}>Try again</Button>
    </Empty>
  );
}

const TITLES = {
  token: 'This token is not valid',
  missing: 'Not found',
  conflict: 'Somebody else has changed this',
  offline: 'The agent is not responding',
  failed: 'The server returned an error',
} as const;

/** Shows an answer when it is there, and until then why it is not. */
export function Answered<T>({
  answer,
  children,
}: {
  readonly answer: Answer<T>;
  readonly children: (data: T) => ComponentChildren;
}) {
  if (answer.data !== undefined) return <>{children(answer.data)}</>;
  return answer.problem ? <ProblemView problem={answer.problem} /> : <Loading />;
}
