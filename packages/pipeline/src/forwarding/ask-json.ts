import type { Agent } from 'node:http';
import type { ApiPath } from '@tribune/http-api';
import { withTimeLimit } from '@tribune/platform';
import { askForWhole } from './whole-answer';

export interface JsonQuestion {
  readonly method: 'GET' | 'POST' | 'PUT';
  readonly path: ApiPath;
  readonly body?: object;
  /** '' for none. */
  readonly token: string;
}

const ANSWER_BYTES_MAX = 4 << 20;
const ANSWER_MS_MAX = 7_000;

/** Asks a server of another datacenter. */
export async function askJson(
  agent: Agent,
  { method, path, body, token }: JsonQuestion,
): Promise<{ readonly status: number; readonly body: string }> {
  const headers = token === '' ? {} : { 'X-Consul-Token': token };
  const signal = withTimeLimit(new AbortController().signal, ANSWER_MS_MAX);
  const question = { method, path, headers, signal, body: body && JSON.stringify(body) };
  const answer = await askForWhole(agent, question, ANSWER_BYTES_MAX);
  if (!answer.body) throw new Error(`the answer of ${path} is too long, or did not end in time`);
  return { status: answer.status, body: answer.body.toString() };
}
