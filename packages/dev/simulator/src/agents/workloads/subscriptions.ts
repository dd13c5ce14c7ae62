import type { Agent } from '../deployment';
import type { Call, Stream } from '../clients';
import type { Outcome, Subject, Subscription } from '../history';
import { LOCAL_SERVICE } from '../settings';
import { HTTP_PATHS } from './reads';
import { CATALOG, KEY, KV, outcomeOfHttp, outcomeOfStatus, textOfMessage, versionIn } from './subjects';
import type { Workload } from './workload';

const TYPES = {
  clusters: 'type.googleapis.com/envoy.config.cluster.v3.Cluster',
  endpoints: 'type.googleapis.com/envoy.config.endpoint.v3.ClusterLoadAssignment',
};

interface Subscriber {
  readonly workload: Workload;
  readonly agent: Agent;
  readonly token: string;
  readonly signal: AbortSignal;
  /** @param sentMs when the request was sent, if it was a linearizable one */
  see(outcome: Outcome, text: string, sentMs?: number): void;
}

interface Kind {
  readonly subject: Subject;
  readonly via: string;
  readonly failsWhenCutOff: boolean;
  /** Returns when the subscription has failed or was ended. */
  follow(subscriber: Subscriber): Promise<void>;
}

const blockingQuery = (subject: Subject, path: string, isDefault: boolean): Kind => ({
  ...{ subject, via: `blocking ${path}`, failsWhenCutOff: isDefault },
  async follow({ workload, agent, token, signal, see }) {
    for (let index = 0; !signal.aborted;) {
      const sentMs = workload.nowMs;
      const response = await workload.http(agent, { path: `${path}&index=${index}&wait=50s`, token, signal });
      if (signal.aborted) return;
      const outcome = outcomeOfHttp(response);
      see(outcome, response.text, isDefault ? sentMs : undefined);
      if (typeof outcome !== 'number') return;
      index = response.index ?? 0;
    }
  },
});

const eventStream = (subject: Subject, topic: string): Kind => ({
  ...{ subject, via: `event stream ${topic}`, failsWhenCutOff: true },
  async follow({ workload, agent, token, signal, see }) {
    let rest = '';
    const received = (text: string): void => {
      const events = (rest + text).split('\n\n');
      rest = events.pop()!;
      for (const event of events) if (/^event: (snapshot|change)$/m.test(event)) see(versionIn(event), event);
    };
    const path = `/watch?ns=${workload.cluster.namespace}&topic=${topic}`;
    const { status, text } = await workload.clients.http(agent, { path, token, signal, received });
    if (!signal.aborted) see(status === 403 ? 'denied' : 'failed', text);
  },
});

const grpcWatch = (subject: Subject, service: Call['service'], request: object): Kind => ({
  ...{ subject, via: `gRPC ${service}/Watch`, failsWhenCutOff: true },
  async follow({ workload, agent, token, signal, see }) {
    const call = { service, method: 'Watch', token, request };
    const { code, text } = await workload.clients.stream(agent, call, signal, (stream) =>
      stream.on('data', (message: { snapshot?: object; delta?: { upserts: []; removals: [] } }) => {
        const { snapshot, delta } = message;
        const event = textOfMessage(message);
        // A delta without rows only reports progress.
        if (snapshot || delta?.upserts.length || delta?.removals.length) see(versionIn(event), event);
      }),
    );
    if (!signal.aborted) see(outcomeOfStatus(code), text);
  },
});

interface DiscoveryResponse {
  readonly typeUrl: string;
  readonly nonce: string;
  readonly resources: readonly { readonly name: string }[];
}

/** Like Envoy, this asks for the clusters of the agent's sidecar, and then for the endpoints of its upstream. */
function actAsProxy(stream: Stream<DiscoveryResponse>, namespace: string, see: Subscriber['see']): void {
  const metadata = { fields: { namespace: { stringValue: namespace } } };
  stream.write({ node: { id: `${LOCAL_SERVICE}-sidecar-proxy`, metadata }, typeUrl: TYPES.clusters });
  stream.on('data', ({ typeUrl, nonce, resources }: DiscoveryResponse) => {
    stream.write({ typeUrl, responseNonce: nonce });
    const upstream = resources.find(({ name }) => name.startsWith('web.'));
    if (!upstream) return;
    if (typeUrl === TYPES.clusters) stream.write({ typeUrl: TYPES.endpoints, resourceNamesSubscribe: [upstream.name] });
    else see(versionIn(textOfMessage(upstream)), upstream.name);
  });
}

const XDS: Kind = {
  ...{ subject: 'service', via: 'xDS', failsWhenCutOff: false },
  async follow({ workload, agent, token, signal, see }) {
    const service = 'envoy.service.discovery.v3.AggregatedDiscoveryService';
    const call = { service, method: 'DeltaAggregatedResources', token } as const;
    const { code, text } = await workload.clients.stream<DiscoveryResponse>(agent, call, signal, (stream) =>
      actAsProxy(stream, workload.cluster.namespace, see),
    );
    if (!signal.aborted) see(outcomeOfStatus(code), text);
  },
};

const KEY_STREAMS = [eventStream('key', 'kv:config/'), grpcWatch('key', KV, { prefix: KEY })];

const STREAMS = [
  ...KEY_STREAMS,
  ...[eventStream('service', 'service:web'), grpcWatch('service', CATALOG, { service: 'web' }), XDS, XDS],
];

const KINDS: readonly Kind[] = [
  ...HTTP_PATHS.map(([subject, path]) => blockingQuery(subject, path, true)),
  ...HTTP_PATHS.map(([subject, path]) => blockingQuery(subject, `${path}&stale`, false)),
  blockingQuery('service', '/health/service/web?ns=shop&cached', false),
  ...STREAMS,
  ...STREAMS,
];

/** Follows any subject through any interface, with any token, until that fails or a random time is up. */
export function subscribeToAny(workload: Workload, agent: Agent): Promise<void> {
  const { timeline } = workload;
  return subscribe(workload, agent, timeline.pick(KINDS), workload.anyToken(), timeline.between(5_000, 120_000));
}

/** Follows the key with a stream of each kind, for a few seconds. */
export const streamKey = (workload: Workload, agent: Agent, token: string): Promise<unknown> =>
  Promise.all(KEY_STREAMS.map((kind) => subscribe(workload, agent, kind, token, 10_000)));

async function subscribe(
  workload: Workload,
  agent: Agent,
  { follow, ...kind }: Kind,
  token: string,
  spanMs: number,
): Promise<void> {
  const { timeline, history } = workload;
  const reader = { subject: kind.subject, via: kind.via, agent: agent.name, token };
  const subscription: Subscription = { ...kind, ...reader, openedMs: workload.nowMs, closedMs: Infinity, readings: [] };
  history.subscriptions.push(subscription);
  const see: Subscriber['see'] = (outcome, text, sentMs) => {
    const times = { sentMs: sentMs ?? subscription.openedMs, receivedMs: workload.nowMs };
    const reading = { ...reader, ...times, isLinearizable: sentMs !== undefined, outcome };
    subscription.readings.push(typeof outcome === 'number' ? reading : { ...reading, text });
    timeline.record(`${kind.via} ${outcome}`);
  };
  const done = new AbortController();
  const timer = timeline.after(spanMs, () => done.abort());
  const end = (): void => done.abort();
  workload.ended.addEventListener('abort', end);
  await follow({ workload, agent, token, signal: done.signal, see });
  subscription.closedMs = workload.nowMs;
  workload.ended.removeEventListener('abort', end);
  timer.cancel();
}
