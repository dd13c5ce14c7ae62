import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { PackedValue } from '@tribune/formats/msgpack';
import { messageOf, type Logger } from '@tribune/platform';
import { isOfConsul } from '@tribune/model';
import { GrpcServer, RefusalLog, type EnrolmentApi, type TakeConsul } from '@tribune/protocol';
import type { ConsulAgent } from './consul-agent';
import { PROTOCOL, type Detour } from './detour';
import { operations, peerings, sharedServices } from './grpc/api-calls';
import { trustBundles } from './grpc/trust-bundles';
import { ServerApi } from './http/server-api';
import { allMethods, type MethodParts } from './methods/all-methods';
import { enrolmentMethods } from './methods/enrolment';
import { LocalState, type LocalStateParts } from './methods/local-state';
import type { Methods } from './methods/method';
import { serveSnapshot } from './snapshots';
import { Subscriptions } from './streaming/subscriptions';
import { refusingToBlock } from './transport/blocking-queries';
import { serveCalls, type Answerer, type CallLimits } from './transport/calls';
import { SharedLimit, type Client } from './transport/shared-limit';
import { YamuxSession } from './transport/yamux-session';

/** What all agents may use together: one stream is a call, such as a blocking query. */
const STREAMS_MAX = 81_920;
/** This bounds the requests that have not arrived completely. Above it, the connection that holds most is closed. */
const REQUEST_BYTES_MAX = 128 << 20;
/** This bounds the unread responses in the same way. */
const ANSWER_BYTES_MAX = 512 << 20;

/** Above this many streams, blocking queries are refused. That leaves room for all other calls. */
const BLOCKING_STREAMS_MAX = 65_536;

/** Agents send a ping every 30 seconds. Milliseconds. */
const SILENCE_MS = 120_000;

export interface ConsulRpcParts extends LocalStateParts, MethodParts {
  readonly logger: Logger;
  /** Serves a connection on which another agent passes HTTP requests on. */
  readonly acceptHttp: (connection: Duplex) => void;
  /** How agents get their first certificate; undefined if they get none. */
  readonly enrolment: () => EnrolmentApi | undefined;
  /** Defined while this server follows the leader of Consul. */
  readonly detour?: () => Detour | undefined;
}

/** Answers client agents of Consul, which take this server for one of theirs. */
export class ConsulRpc {
  private readonly api: ServerApi;
  private readonly state: LocalState;
  private readonly methods: Methods;
  private readonly grpc: GrpcServer;
  private readonly refusals: RefusalLog;
  /** Nodes that were logged: members of the pool. */
  private readonly seen = new Set<string>();
  private readonly streams = new SharedLimit(STREAMS_MAX, 'streams');
  private readonly limits: CallLimits = {
    requests: new SharedLimit(REQUEST_BYTES_MAX, 'bytes in unfinished requests'),
    answers: new SharedLimit(ANSWER_BYTES_MAX, 'bytes in answers that they do not take'),
  };

  constructor(private readonly parts: ConsulRpcParts) {
    this.refusals = new RefusalLog(parts.logger);
    this.state = new LocalState(parts);
    this.api = new ServerApi(parts.acceptHttp, (token) => this.state.guard.checkToken(token));
    this.methods = allMethods(parts);
    const subscriptions = new Subscriptions({ ...parts, api: this.api, state: this.state });
    this.grpc = new GrpcServer({ address: '', security: 'plain', reflection: false }, parts.logger);
    this.grpc
      .add('subscribe.StateChangeSubscription', subscriptions.implementation())
      .add('hashicorp.consul.internal.peering.PeeringService', { ...peerings(this.api), ...trustBundles(this.state) })
      .add('hashicorp.consul.internal.operator.OperatorService', operations(this.api))
      .add('hashicorp.consul.internal.configentry.ConfigEntryService', sharedServices(this.api));
  }

  /** Serves a connection, which begins with a byte that names the protocol. */
  async accept(...[connection, protocol, caller]: Parameters<TakeConsul>): Promise<void> {
    connection.on('error', () => connection.destroy());
    const refuse = (reason: string): void => this.refusals.refuse(connection, reason);
    if (protocol !== PROTOCOL.enrolment) connection.read(1);
    if (protocol !== PROTOCOL.enrolment && caller === 'stranger') return refuse('the client has no certificate');
    try {
      const detour = this.parts.detour?.();
      if (detour && (await detour.takes(connection, protocol))) return;
      if (protocol === PROTOCOL.grpc) return this.grpc.adopt(connection);
      connection.setTimeout(SILENCE_MS, () => connection.destroy());
      await this.serve(connection, protocol, await this.agentOf(connection), refuse);
    } catch (error) {
      if (!connection.destroyed) refuse(messageOf(error));
    }
  }

  async close(): Promise<void> {
    this.api.close();
    await this.grpc.stop();
  }

  private async serve(
    connection: Socket,
    protocol: number,
    agent: ConsulAgent,
    refuse: (reason: string) => void,
  ): Promise<void> {
    if (protocol === PROTOCOL.snapshot) return serveSnapshot(connection, this.api, agent);
    const isEnrolment = protocol === PROTOCOL.enrolment;
    const methods = isEnrolment ? enrolmentMethods(this.parts.enrolment()) : this.methods;
    const here = this.answerer(methods, agent);
    const answer = isEnrolment ? here : this.detoured(here);
    const client: Client = { close: refuse };
    if (protocol !== PROTOCOL.streams) return serveCalls(connection, answer, this.limits, client);
    const limited = refusingToBlock(answer, () => this.streams.exceedsShare(client, BLOCKING_STREAMS_MAX));
    const accept = (stream: Duplex): void => {
      this.streams.take(client, 1);
      stream.once('close', () => this.streams.give(client, 1));
      void serveCalls(stream, limited, this.limits, client).catch((error: unknown) => {
        if (!stream.destroyed) refuse(messageOf(error));
      });
    };
    new YamuxSession(connection, accept, refuse);
  }

  private detoured(here: Answerer): Answerer {
    return (method, request, signal, message) => {
      const detour = this.parts.detour?.();
      if (!detour) return here(method, request, signal, message);
      const answerHere = (changed: PackedValue): Promise<Buffer> => here(method, changed, signal, message);
      return detour.answer({ method, request, message, signal, answerHere });
    };
  }

  private answerer(methods: Methods, agent: ConsulAgent): Answerer {
    const state = this.state.for(agent);
    return async (name, request, signal) => {
      const method = Object.hasOwn(methods, name) ? methods[name]! : undefined;
      // Consul's words: agents have other ways for some methods.
      if (!method) throw new Error(`rpc: can't find method ${name}`);
      this.state.guard.checkRequest(request);
      return method(request, { api: this.api, state, agent, signal });
    };
  }

  private async agentOf({ remoteAddress = '' }: Socket): Promise<ConsulAgent> {
    const address = remoteAddress.replace(/^::ffff:/, '');
    const members = await this.parts.membership.members('lan').catch(() => []);
    const there = members.filter((member) => member.address === address && member.tags['role'] === 'node');
    if (there.length !== 1) return this.serverAt(address);
    const { name: node } = there[0]!;
    if (!this.seen.has(node)) this.parts.logger.info('an agent of Consul is connected', { node, address });
    this.seen.add(node);
    return { address, node };
  }

  /** Of another datacenter. */
  private async serverAt(address: string): Promise<ConsulAgent> {
    const members = await this.parts.membership.members('wan').catch(() => []);
    const server = members.find((member) => member.address === address && isOfConsul(member));
    return server ? { address, node: server.name, datacenter: server.tags['dc']! } : { address, node: address };
  }
}
