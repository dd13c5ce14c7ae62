/** Decides who a client is, for rate limits and for fair shares. */
import { isLocalClient } from '@tribune/platform';
import type { Origin } from './fairness/account';

/** What a process knows about tokens. Neither function throws. */
export interface TokenDirectory {
  /** Whether the token is known to exist, without asking another process. No token is while ACLs are off. */
  knows(token: string): boolean;
  /** Returns the public name of a token, or '' if there is none. A client agent asks a server, and then knows the token. */
  accessorOf(token: string): string | Promise<string>;
}

/** A longer text is no token, and is not kept. */
const TOKEN_LENGTH_MAX = 256;

/** Clients on the machine of an agent all have the same address, whichever machine it is. */
export const machineOf = ({ node, address }: Origin): string =>
  address === '' || isLocalClient(address) ? `agent ${node}` : address;

/** Returns the token if it exists, and otherwise ''. A client must not be able to invent budgets or shares. */
export const verifiedToken = (token: string, tokens: TokenDirectory | undefined): string =>
  token !== '' && tokens?.knows(token) ? token : '';

/** A client is its verified token, or else its machine. No token has a line feed, so none can be taken for a machine. */
export const identityOf = (verified: string, origin: Origin): string =>
  verified !== '' && verified.length <= TOKEN_LENGTH_MAX ? verified : `\n${machineOf(origin)}`;
