import { useRef, useState } from 'preact/hooks';
import { problemOf, type Problem } from '../../api/problem';

export interface Attempts {
  /** Does nothing while another task runs, so a double click writes once. */
  readonly attempt: (task: () => Promise<void>) => Promise<void>;
  /** For `isOff` of a button. */
  readonly busy: string | false;
  /** Why the latest task has failed. */
  readonly problem: Problem | undefined;
  readonly forget: () => void;
}

/** The writes of a form, one at a time. */
export function useAttempt(): Attempts {
  const isRunning = useRef(false);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<Problem | undefined>(undefined);
  const attempt = async (task: () => Promise<void>): Promise<void> => {
    if (isRunning.current) return;
    isRunning.current = true;
    setBusy(true);
    setProblem(undefined);
    await task().catch((error: unknown) => setProblem(problemOf(error)));
    isRunning.current = false;
    setBusy(false);
  };
  return { attempt, busy: isBusy && 'In progress…', problem, forget: () => setProblem(undefined) };
}

/** Begins with `verdict`, such as `Not saved`, only if the server has refused. After any other failure, the write may have happened. */
export const failureText = (verdict: string, { status, message }: Problem): string =>
  status >= 400 && status < 500 ? `${verdict}: ${message}` : message;
