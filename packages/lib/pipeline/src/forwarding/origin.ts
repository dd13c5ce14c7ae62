import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { headerText } from '@tribune/platform/http';
import type { Sender } from '@tribune/protocol';

const NODE = 'x-tribune-agent';
const ADDRESS = 'x-tribune-client';

export const senderHeaders = ({ node, address }: Sender): Readonly<Record<string, string>> => ({
  [NODE]: node,
  [ADDRESS]: address,
});

/** Of a request that another agent has passed on. Others could say what they like here. */
export function relayedSender({ headers }: IncomingMessage): Sender {
  return { node: headerText(String(headers[NODE] ?? '')), address: String(headers[ADDRESS] ?? '') };
}

const IPV4_IN_IPV6 = '::ffff:';

/** The IP address of a client of this agent; `unix` for a Unix socket. */
export function clientAddress({ remoteAddress = 'unix' }: Socket): string {
  return remoteAddress.startsWith(IPV4_IN_IPV6) ? remoteAddress.slice(IPV4_IN_IPV6.length) : remoteAddress;
}
