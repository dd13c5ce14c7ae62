import { HttpFailure } from '@tribune/agent-client/failure';
import type { HttpClient } from '@tribune/agent-client/http-client';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { messageOf } from '@tribune/platform/coded-error';

/** A response, or the reason why there is none. */
export type Reading<T> =
  | { readonly value: T; readonly failure?: never }
  | { readonly value?: never; readonly failure: string };

export interface Readings {
  /** The leader's address, or '' without one. It needs no token, so it is known where nothing else is. */
  readonly leader: Reading<string>;
  readonly autopilot: Reading<AnswerOf<HttpApi['GET /v1/operator/autopilot/state']>>;
  readonly disks: Reading<AnswerOf<HttpApi['GET /v1/operator/raft/servers']>>;
  readonly cluster: Reading<AnswerOf<HttpApi['GET /v1/operator/status']>>;
  /** Undefined if the question is about another datacenter. */
  readonly agent: Reading<AnswerOf<HttpApi['GET /v1/operator/certificates']>> | undefined;
}

/** An agent holds a request for some seconds while it finds no leader, and a script must not wait for one that hangs. */
const PATIENCE = { silenceMsMax: 20_000 };

export async function readCluster(client: HttpClient): Promise<Readings> {
  const readDisks = () => reading(client.ask('GET /v1/operator/raft/servers', {}, PATIENCE));
  const [leader, autopilot, disks, cluster, agent] = await Promise.all([
    reading(client.ask('GET /v1/status/leader', {}, PATIENCE)),
    reading(client.ask('GET /v1/operator/autopilot/state', { stale: true }, PATIENCE)),
    readDisks(),
    reading(client.ask('GET /v1/operator/status', {}, PATIENCE), 'the server that has responded'),
    client.datacenter === '' ? reading(client.ask('GET /v1/operator/certificates', {}, PATIENCE)) : undefined,
  ]);
  // The report of the cluster waits longer for a server than that of the disks. A server that only the former has was busy.
  const wasBusy = disks.value?.some(
    ({ ID, Answered }) => !Answered && cluster.value?.Servers.some((one) => one.ID === ID),
  );
  return { leader, autopilot, disks: wasBusy ? await readDisks() : disks, cluster, agent };
}

async function reading<T>(asked: Promise<T>, responder = 'the agent'): Promise<Reading<T>> {
  try {
    return { value: await asked };
  } catch (error) {
    const isOlder = error instanceof HttpFailure && error.status === 404;
    // The URL is left out, so that the same cause gives the same text.
    return { failure: isOlder ? `${responder} has an older version` : messageOf(error).replace(/^Get "\S+": /, '') };
  }
}
