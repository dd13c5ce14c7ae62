import { headersOf } from '../fixture/callers';
import type { World } from '../fixture/world';
import { GrpcConnections, type GrpcCall } from '../transports/grpc';
import type { HttpConnections } from '../transports/http';
import { withQuery, type Request, type Response } from '../transports/messages';
import { HTTP_READS, type HttpRead } from './http-reads';
import { OTHER_READS, type OtherRead, type Sending } from './other-reads';
import { requestOf } from './routes';

/** A wait or stream that nothing ends for longer than a test runs, except a revocation. */
export interface OpenWait {
  readonly isStream: boolean;
  readonly ended: Promise<Response>;
}

export interface WaitingRead {
  readonly name: string;
  readonly isConsulRpc: boolean;
  /** Sends the read without waiting. */
  send(sending: Sending, http: HttpConnections): Promise<Response>;
  /** Returns undefined if the read turns out neither to wait nor to stream. */
  open(sending: Sending, http: HttpConnections): Promise<OpenWait | undefined>;
}

const FAR_INDEX = 2 ** 31 - 1;

/** These reads share their route or their form with blocking queries, but respond at once. */
const NEVER_WAITING = /\?(history|revision|at=|watchers|explain)|^PreparedQuery\.Ex|^Txn\.Read$/;

/** Anybody may read the root certificates, so their wait ends without a refusal. */
const PUBLIC = /\/connect\/ca\/roots$|^ConnectCA\.Roots$/;

/** An RPC response that can block has this member, or is packed twice, which hides it. */
const BLOCKING_RPC = /KnownLeader|^\{"type":"Buffer"/;

/** Returns the parameters that make a route wait, given its current response. */
function waitQuery({ route }: HttpRead, { headers }: Response): string {
  if (route.parameters.includes('seconds')) return 'seconds=600';
  if (route.parameters.includes('hash')) return `wait=10m&hash=${String(headers['x-consul-contenthash'])}`;
  // The index of user events is a hash, too.
  return `wait=10m&index=${route.name === 'GET /v1/event/list' ? String(headers['x-consul-index']) : FAR_INDEX}`;
}

function overHttp(read: HttpRead): WaitingRead {
  const { name, route, sample } = read;
  const request = ({ subject, caller }: Sending, parts = sample.parts): Request => ({
    ...requestOf(route, { ...sample, parts }, subject),
    headers: headersOf(caller),
  });
  const send: WaitingRead['send'] = (sending, http) => http.send(sending.agent, request(sending));
  const open: WaitingRead['open'] = async (sending, http) => {
    const whole = { ...request(sending, { ...sample.parts, profile: 'profile' }), until: undefined };
    if (route.description.isStream) return { isStream: true, ended: (await http.open(sending.agent, whole))() };
    const target = withQuery(whole.target, waitQuery(read, await send(sending, http)));
    return { isStream: false, ended: http.send(sending.agent, { ...whole, target }) };
  };
  return { name, isConsulRpc: false, send, open };
}

/** Keeps the stream open that a read would end after its first result. */
class KeptStream extends GrpcConnections {
  rest: (() => Promise<Response>) | undefined;

  constructor(private readonly connections: GrpcConnections) {
    super();
  }

  override open(...target: Parameters<GrpcConnections['open']>): GrpcCall {
    const call = this.connections.open(...target);
    if (call.method.responseStream) this.rest = call.keepOpen();
    return call;
  }
}

function overOthers({ name, isConsulRpc, send }: OtherRead): WaitingRead {
  const open: WaitingRead['open'] = async (sending) => {
    const grpc = new KeptStream(sending.world.grpc);
    const { body } = await send({
      ...sending,
      world: Object.create(sending.world, { grpc: { value: grpc } }) as World,
    });
    if (grpc.rest) return { isStream: true, ended: grpc.rest() };
    if (!isConsulRpc || !BLOCKING_RPC.test(body)) return undefined;
    return { isStream: false, ended: send({ ...sending, rpcOptions: { MinQueryIndex: FAR_INDEX } }) };
  };
  return { name, isConsulRpc, send, open };
}

const canWait = ({ route }: HttpRead): boolean =>
  route.description.isStream === true || route.parameters.some((name) => name === 'wait' || name === 'seconds');

/** Every read that can wait or stream according to its route's description, its `.proto` file or its RPC response. */
export const WAITING_READS: readonly WaitingRead[] = [
  ...HTTP_READS.filter(canWait).map(overHttp),
  ...OTHER_READS.map(overOthers),
].filter(({ name }) => !NEVER_WAITING.test(name) && !PUBLIC.test(name));
