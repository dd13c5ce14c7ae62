import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect } from 'node:net';
import { decode, encode, streamEncode, type Packet, type RecordType } from 'dns-packet';
import { WAIT_MAX_MS } from '@tribune/testkit';
import type { GrpcConnections } from './grpc';
import type { Agent, Headers, Response } from './messages';

export interface DnsQuery {
  readonly name: string;
  readonly type: RecordType;
}

export const DNS_OVER_GRPC = 'hashicorp.consul.dns.DNSService/Query';

const packetOf = (query: DnsQuery): Packet => ({
  type: 'query',
  id: 1,
  questions: [query],
  additionals: [{ type: 'OPT', name: '.', udpPayloadSize: 8_192 } as never],
});

/** The records are sorted, because agents shuffle them. */
function responseOf(bytes: Buffer, replay: () => string): Response {
  const { rcode = '', answers = [] } = decode(bytes) as Packet & { rcode?: string };
  const records = answers.map(({ data }: any) => (Array.isArray(data) ? data.join() : JSON.stringify(data)));
  const status = { NOERROR: 200, NXDOMAIN: 404 }[rcode] ?? 500;
  return { status, headers: {}, body: records.sort().join('\n'), bytes, replay };
}

/** The agent responds with the permissions of its `dns` token. */
export async function queryDns({ role, ports }: Agent, query: DnsQuery, protocol: 'UDP' | 'TCP'): Promise<Response> {
  const bytes = await (protocol === 'UDP' ? overUdp : overTcp)(ports.dns, packetOf(query));
  const option = protocol === 'TCP' ? ' +tcp' : '';
  return responseOf(bytes, () => `dig${option} @127.0.0.1 -p ${ports.dns} ${query.name} ${query.type} # ${role}`);
}

/** The agent responds with the permissions of the token in the metadata. */
export async function queryDnsOverGrpc(
  grpc: GrpcConnections,
  agent: Agent,
  headers: Headers,
  query: DnsQuery,
): Promise<Response> {
  const request = { msg: encode(packetOf(query)).toString('base64'), protocol: 'PROTOCOL_TCP' };
  const response = await grpc.send(agent, DNS_OVER_GRPC, headers, request);
  if (response.status !== 200) return response;
  const [{ msg }] = JSON.parse(response.body);
  return responseOf(Buffer.from(msg, 'base64'), () => `${response.replay()}, ${query.type} of ${query.name}`);
}

async function overUdp(port: number, packet: Packet): Promise<Buffer> {
  const socket = createSocket('udp4');
  try {
    socket.send(encode(packet), port, '127.0.0.1');
    return (await once(socket, 'message', { signal: AbortSignal.timeout(WAIT_MAX_MS) }))[0];
  } finally {
    socket.close();
  }
}

async function overTcp(port: number, packet: Packet): Promise<Buffer> {
  const socket = connect({ port, host: '127.0.0.1' });
  socket.write(streamEncode(packet));
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length > 2 && bytes.length >= 2 + bytes.readUInt16BE()) break;
  }
  return bytes.subarray(2);
}
