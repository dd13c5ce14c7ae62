import { hash } from 'node:crypto';
import type { InvitedRole } from '@tribune/model';

/** What an invitation tells the machine that gets it. */
export interface InvitationText {
  readonly role: InvitedRole;
  /** The name in the servers' certificates. */
  readonly serverName: string;
  /** `host:port` of their server RPC. */
  readonly servers: readonly string[];
  /** The SHA-256 of the CA's public key, in hexadecimal. */
  readonly pin: string;
  /** In hexadecimal. */
  readonly secret: string;
}

export const SECRET_BYTES = 16;
const PIN_BYTES = 32;
const CHECKSUM_BYTES = 4;
const FORM = /^tribune(\d+)_(server|client)_([\w-]*)$/;

/** It tells a text that was cut or mistyped from one that the servers refuse. */
const checksumOf = (bytes: Buffer): Buffer => hash('sha256', bytes, 'buffer').subarray(0, CHECKSUM_BYTES);

export function printInvitation({ role, serverName, servers, pin, secret }: InvitationText): string {
  const bytes = Buffer.concat([Buffer.from(pin + secret, 'hex'), Buffer.from([serverName, ...servers].join(' '))]);
  return `tribune1_${role}_${Buffer.concat([checksumOf(bytes), bytes]).toString('base64url')}`;
}

/** Ignores quotes and white space, also where a line was wrapped. Its errors never quote the text. */
export function parseInvitation(text: string): InvitationText {
  const [, version, role, encoded] = FORM.exec(text.replace(/[\s"'`]/g, '')) ?? [];
  if (encoded === undefined)
    throw new Error('this is not an invitation, which begins with "tribune1_server_" or "tribune1_client_"');
  if (version !== '1') throw new Error('this invitation needs a newer version of Tribune');
  const all = Buffer.from(encoded, 'base64url');
  const bytes = all.subarray(CHECKSUM_BYTES);
  const [serverName, ...servers] = bytes.toString('utf8', PIN_BYTES + SECRET_BYTES).split(' ');
  if (!checksumOf(bytes).equals(all.subarray(0, CHECKSUM_BYTES)) || servers.length === 0)
    throw new Error('the invitation is incomplete or damaged: copy it again');
  return {
    ...{ role: role as InvitedRole, serverName: serverName!, servers },
    pin: bytes.toString('hex', 0, PIN_BYTES),
    secret: bytes.toString('hex', PIN_BYTES, PIN_BYTES + SECRET_BYTES),
  };
}

/** What a machine shows the servers. It is sent as the intro token of `auto_config`. */
export interface Introduction {
  /** Of the invitation. */
  readonly secret: string;
  /** A secret that the machine has chosen and saved. With it, only that machine can repeat its request. */
  readonly claim: string;
  /** A member that needs the cluster's new CA sends the hash of its token, which another cluster could not use. Others send ''. */
  readonly tokenHash: string;
}

export const printIntroduction = ({ secret, claim, tokenHash }: Introduction): string =>
  `invitation:${secret}:${claim}:${tokenHash}`;

/** Returns undefined for any other intro token. */
export function parseIntroduction(introToken: string): Introduction | undefined {
  const [, secret, claim, tokenHash] = /^invitation:([\da-f]{32}):([\da-f]{32}):([\w-]{0,64})$/.exec(introToken) ?? [];
  return secret === undefined ? undefined : { secret, claim: claim!, tokenHash: tokenHash! };
}
