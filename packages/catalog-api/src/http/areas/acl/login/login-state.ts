import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto';

/** What must be known again when the browser comes back from the provider. */
export interface LoginState {
  readonly method: string;
  readonly redirectUri: string;
  /** Chosen by the client, which must show it again. */
  readonly clientNonce: string;
  readonly nonce: string;
  /** Proves to the provider that both requests are ours (PKCE); '' without. */
  readonly codeVerifier: string;
  readonly meta: Readonly<Record<string, string>>;
  /** Milliseconds since the Unix epoch. */
  readonly expiresMs: number;
}

const ALGORITHM = 'aes-256-gcm';
const IV_BYTES = 12;
const TAG_BYTES = 16;

/**
 * The state of a login travels through the browser, encrypted with a secret of the servers: any server can complete the login, and
 * logins that are never completed use no memory.
 */
export class SealedStates {
  private readonly key: Buffer;

  constructor(serverSecret: string) {
    this.key = createHmac('sha256', serverSecret).update('login state').digest();
  }

  seal(state: LoginState): string {
    const iv = randomBytes(IV_BYTES);
    const cipher = createCipheriv(ALGORITHM, this.key, iv);
    const sealed = [cipher.update(JSON.stringify(state), 'utf8'), cipher.final()];
    return Buffer.concat([iv, cipher.getAuthTag(), ...sealed]).toString('base64url');
  }

  /** Undefined for a text that was not sealed here, or is too old. */
  open(text: string, nowMs: number): LoginState | undefined {
    const bytes = Buffer.from(text, 'base64url');
    if (bytes.length <= IV_BYTES + TAG_BYTES) return undefined;
    const decipher = createDecipheriv(ALGORITHM, this.key, bytes.subarray(0, IV_BYTES));
    decipher.setAuthTag(bytes.subarray(IV_BYTES, IV_BYTES + TAG_BYTES));
    try {
      const opened = Buffer.concat([decipher.update(bytes.subarray(IV_BYTES + TAG_BYTES)), decipher.final()]);
      const state = JSON.parse(opened.toString('utf8')) as LoginState;
      return state.expiresMs > nowMs ? state : undefined;
    } catch {
      return undefined;
    }
  }
}
