import type { Agent } from 'node:http';
import {
  CONDITIONS,
  RequestRelay,
  tokenAbroad,
  withWanAddresses,
  type AnswerReview,
  type RelayedRequest,
} from '@tribune/pipeline/forwarding';
import { encodeJson } from '@tribune/http-api';
import { keyOf, Stored, type Forward } from '@tribune/pipeline';
import { STALLED_READER_MS } from '@tribune/platform/http';
import { areDefaultKeyLimits, keyLimitHeaders } from '@tribune/protocol';
import type { RequestBudget, ServerResult, StoredAnswers } from '@tribune/replica';
import { configuredHeaders, standardHeaders } from './agent-headers';
import type { Call } from './call';
import { meshDefaultHeaders } from './mesh-default';
import type { CatalogApiOptions } from '../wiring/options';
import type { Answering, Reply } from './reply';
import type { RequestTokens } from './request-tokens';
import { decodeResponse, keepOwnResponse, keepResponse, lacksStoredRows, resultOf } from './stored-copy';

export interface ForwarderCollaborators {
  /** Connections to the servers of this datacenter, unless this is one. */
  readonly servers?: Agent | undefined;
  readonly agentFor: (datacenter: string) => Agent | undefined;
  /** Only a client agent has one. */
  readonly budget?: RequestBudget | undefined;
  /** Only a client agent has them. */
  readonly stored?: StoredAnswers | undefined;
}

export interface ForwardListener {
  /** The server has begun to respond. */
  readonly answered: (status: number) => void;
  readonly failed: (error: unknown) => void;
  /** This agent has an answer of its own, which replaces the server's. */
  readonly replaced: (outcome: Answering) => void;
}

const CONSISTENCY_PARAMETERS = ['stale', 'max_stale', 'consistent', 'cached', 'leader'];
const TOKEN: ReadonlySet<string> = new Set(['token']);

/** Sends the requests that the pipeline leaves to another agent, with this agent's settings in effect. */
export class Forwarder {
  private readonly relays = new WeakMap<Agent, RequestRelay>();

  constructor(
    private readonly options: CatalogApiOptions,
    private readonly collaborators: ForwarderCollaborators,
  ) {}

  forward(call: Call, destination: Forward, listener: ForwardListener): void {
    const isCounted = !(destination instanceof Stored) && !isCachedByConsul(call);
    const allowed = isCounted ? this.collaborators.budget?.take() : undefined;
    if (!allowed) return this.send(call, destination, listener);
    allowed.then(() => call.isOver || this.send(call, destination, listener)).catch(listener.failed);
  }

  /** Stores a response of this agent like a server's, if no stored rows could repeat it. */
  keepOwn(call: Call, reply: Reply, tokens: RequestTokens): void {
    const { stored } = this.collaborators;
    if (!stored || stored.hasAcls || !lacksStoredRows(call) || !call.question) return;
    keepOwnResponse(stored, call.question, { ...reply, headers: [...standardHeaders(tokens), ...reply.headers] }, call);
  }

  private send(call: Call, destination: Forward, { answered, failed, replaced }: ForwardListener): void {
    const { servers, agentFor, budget } = this.collaborators;
    const { request, response, caller, reach, layout, keyLimits } = call;
    const { to, datacenter, fallback } = destination;
    const translates = datacenter !== '' && reach.hasAddresses && this.options.translatesWanAddresses;
    const target = withStaleLimit(targetAfterWait(call.url, destination), call, this.options.discoveryMaxStaleMs);
    const ofMesh = datacenter === '' && !reach.isDiscovery ? meshDefaultHeaders(this.options) : [];
    const give = (answer: unknown): boolean => {
      if (answer !== undefined && !response.headersSent) replaced(answer as Answering);
      return answer !== undefined;
    };
    const replace = fallback && ((result: ServerResult): Promise<boolean> => fallback.insteadOf(result).then(give));
    if (fallback) call.onClose(fallback.onOutage(give));
    const passesConditions = call.asksForConditions(this.options.nodeName);
    const relayed: RelayedRequest = {
      passesConditions,
      request,
      response,
      target,
      body: call.bodyRead,
      hasRead: (body) => (call.bodyRead = body),
      headers: [
        ...ofMesh,
        ...(areDefaultKeyLimits(keyLimits) ? [] : Object.entries(keyLimitHeaders(keyLimits)).flat()),
        ...(passesConditions || (call.route === '/v1/query/' && this.collaborators.stored) ? [CONDITIONS, '1'] : []),
      ],
      origin: caller.origin,
      token: to === 'server' ? caller.token : tokenAbroad(caller),
      sharedKey: sharedKey(call, destination),
      hasWatchers: reach.hasWatchers && datacenter === '',
      answered,
      failed: (error) => {
        budget?.countFailure();
        if (replace) void replace('failure').then((isReplaced) => isReplaced || response.headersSent || failed(error));
        else failed(error);
      },
      review: this.reviewOf(call, replace),
      rewrite: translates ? (body) => encodeJson(withWanAddresses(JSON.parse(body)), layout) : undefined,
    };
    const relay = this.relayOver(to === 'server' ? servers! : agentFor(datacenter)!);
    if (destination instanceof Stored) relay.repeat(relayed, decodeResponse(destination));
    else relay.pass(relayed);
  }

  private reviewOf(call: Call, replace?: (result: ServerResult) => Promise<boolean>): AnswerReview | undefined {
    const { stored } = this.collaborators;
    const question = stored && call.question;
    if (!question && !replace) return undefined;
    const { revision } = stored!;
    return {
      replace(answer) {
        const result = resultOf(answer);
        return result && replace?.(result);
      },
      keep: (head, body) =>
        question && keepResponse(stored!, question, Math.min(revision, stored!.revision), head, body),
    };
  }

  private relayOver(agent: Agent): RequestRelay {
    let relay = this.relays.get(agent);
    if (relay) return relay;
    const { datacenter, locality, limits } = this.options;
    const stalledMs = limits.stalledReaderMs ?? STALLED_READER_MS;
    relay = new RequestRelay({
      agent,
      datacenter,
      locality,
      stalledMs,
      responseHeaders: configuredHeaders(this.options),
    });
    this.relays.set(agent, relay);
    return relay;
  }
}

/** Consul's agent responds to these without a request to a server, so they must not fail at the same `rpc_rate`. */
const isCachedByConsul = ({ method, query, route }: Call): boolean =>
  (method === 'GET' && query.has('cached')) || route.startsWith('/v1/agent/');

/** Of repeated parameters, the first one counts. */
function targetAfterWait(target: string, { remainingMs }: Forward): string {
  if (remainingMs === undefined) return target;
  return target.replace('?', remainingMs > 0 ? `?wait=${remainingMs}ms&` : '?index=0&');
}

/** Adds `discovery_max_stale` as a parameter if that setting applies. */
function withStaleLimit(target: string, { method, reach, query }: Call, maxStaleMs: number): string {
  if (maxStaleMs <= 0 || method !== 'GET' || !reach.isDiscovery) return target;
  if (CONSISTENCY_PARAMETERS.some((name) => query.has(name))) return target;
  return `${target}${target.includes('?') ? '&' : '?'}max_stale=${maxStaleMs}ms`;
}

/** Returns the key under which equal blocking queries share one request, or undefined for any other request. */
function sharedKey(call: Call, { remainingMs }: Forward): string | undefined {
  const { method, query, headers } = call;
  if (method !== 'GET' || remainingMs === 0 || !(Number(query.get('index')) > 0)) return undefined;
  const variant = [query.canonical(TOKEN), remainingMs, headers['accept-encoding'], headers['cache-control']];
  return keyOf(call, isSameForAllClients(call) ? 'token' : 'client', JSON.stringify(variant));
}

/** Keys can have canary values, and `_ip` and `_agent` sort by the client's position, so only plain discovery is known to be. */
const isSameForAllClients = ({ reach, query }: Call): boolean =>
  reach.isDiscovery && !query.get('near').startsWith('_') && !query.get('locality').startsWith('_');
