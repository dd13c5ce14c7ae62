import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { isIPv6 } from 'node:net';
import { timeoutSignal } from '@tribune/platform/clock';
import { decode, encode, RECURSION_DESIRED, type DecodedPacket, type OptAnswer } from 'dns-packet';
import { DnsConnections } from '../network/dns-connections';
import type { CaseOptions, RecordType } from './cases';

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

export type DnsResponse = DecodedPacket & { readonly rcode: string };

const RESPONSE_MS = 5_000;
const UDP_BYTES_MAX = 512;

/** Sends one query as a resolver does, and rejects unless it gets a response that a resolver would accept. */
export async function query(
  server: Endpoint,
  name: string,
  type: RecordType,
  options: CaseOptions = {},
): Promise<DnsResponse> {
  const { tcp = false, edns, maxSize = UDP_BYTES_MAX } = options;
  const id = randomInt(0x10000);
  const additionals = edns ? [{ type: 'OPT', name: '.', udpPayloadSize: edns.size } as OptAnswer] : [];
  const message = encode({ type: 'query', id, flags: RECURSION_DESIRED, questions: [{ name, type }], additionals });
  const bytes = await (tcp ? overTcp : overUdp)(server, message);
  const response = decode(bytes) as DnsResponse;
  if (response.type !== 'response' || response.id !== id) throw new Error('a message that is no response to the query');
  if (!tcp && bytes.length > maxSize) throw new Error(`${bytes.length} bytes over UDP, where ${maxSize} are allowed`);
  return response.flag_tc && !tcp ? query(server, name, type, { ...options, tcp: true }) : response;
}

async function overTcp(server: Endpoint, message: Buffer): Promise<Buffer> {
  const connections = new DnsConnections(server);
  return Buffer.from(await connections.exchange(message).finally(() => connections.close()));
}

async function overUdp({ host, port }: Endpoint, message: Buffer): Promise<Buffer> {
  const socket = createSocket(isIPv6(host) ? 'udp6' : 'udp4');
  const signal = timeoutSignal(RESPONSE_MS);
  try {
    socket.once('connect', () => socket.send(message)).connect(port, host);
    return (await once(socket, 'message', { signal }))[0] as Buffer;
  } catch (error) {
    throw signal.aborted ? new Error(`no response in ${RESPONSE_MS / 1000} s`) : error;
  } finally {
    socket.close();
  }
}
