import type { Agent } from 'node:http';
import type { ApiPath } from '@tribune/http-api';
import { systemClock } from '@tribune/platform';
import { headerValue } from '@tribune/platform/http';
import { send } from './ask-server';
import { bodyOf } from './shared-questions';

export interface JsonQuestion {
  readonly method: 'GET' | 'POST' | 'PUT';
  readonly path: ApiPath;
  readonly body?: object;
  /** '' for none. */
  readonly token: string;
}

const ANSWER_BYTES_MAX = 4 << 20;
const ANSWER_MS_MAX = 7_000;

/** Sends an agent's own request to a server. */
export function askJson(
  agent: Agent,
  { method, path, body, token }: JsonQuestion,
): Promise<{ readonly status: number; readonly body: string }> {
  const bytes = body && Buffer.from(JSON.stringify(body));
  const headers = ['Host', 'localhost', 'Content-Length', String(bytes?.length ?? 0)];
  if (token !== '') headers.push('X-Consul-Token', headerValue(token));
  return new Promise((resolve, reject) => {
    const incomplete = (): Error => new Error(`the answer of ${path} is too long, or did not end in time`);
    const end = (outcome: Buffer | Error, status = 500): void => {
      timer.cancel();
      if (Buffer.isBuffer(outcome)) resolve({ status, body: outcome.toString() });
      else reject(outcome);
    };
    const timer = systemClock.setTimer(ANSWER_MS_MAX, () => {
      cancel();
      end(incomplete());
    });
    let cancel = (): void => undefined;
    cancel = send(
      agent,
      { method, path, headers, body: bytes },
      {
        whole: (answer) => end(answer.body, answer.head.statusCode),
        streamed: (answer) =>
          void bodyOf(answer, ANSWER_BYTES_MAX).then((read) => end(read ?? incomplete(), answer.statusCode)),
        failed: (error) => end(error),
      },
    );
  });
}
