import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { listenErrorText, splitHostPort } from '@tribune/platform';
import { foregroundClock } from '@tribune/platform/clock';

/** What the provider made the browser deliver. */
export interface Callback {
  readonly code: string;
  /** Tells the user in the browser how it ended. */
  answer(text: string): void;
}

const PATH = '/oidc/callback';
/** Browsers open connections in advance, on which no request comes. Milliseconds. */
const STOP_MS = 1_000;

/** A web server on this computer for a single answer: the redirect after a login in the browser. */
export class CallbackListener {
  private constructor(
    private readonly server: Server,
    readonly redirectUri: string,
  ) {}

  static async start(address: string): Promise<CallbackListener> {
    const target = splitHostPort(address);
    if (!target) throw new Error(`-oidc-callback-listen-addr: ${JSON.stringify(address)} is not host:port`);
    const server = createServer({ requestTimeout: 10_000 });
    await new Promise<void>((resolve, reject) => {
      server.once('error', (error) => reject(new Error(listenErrorText(error))));
      server.listen(target.port, target.host || undefined, resolve);
    });
    return new CallbackListener(server, `http://${address}${PATH}`);
  }

  /**
   * Resolves with the code for `state`. Requests with another state are refused, and the login goes on: any web page can
   * send the browser here. Rejects when the provider refuses, or with the reason of the signal.
   */
  receive(state: string, signal: AbortSignal): Promise<Callback> {
    return new Promise((resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason as Error), { once: true });
      this.server.on('request', (request: IncomingMessage, response: ServerResponse) => {
        const answer = (text: string, status = 200): void => {
          const headers = { 'Content-Type': 'text/plain; charset=utf-8', Connection: 'close' };
          response.writeHead(status, headers).end(`${text}\n`);
        };
        const [, path, query] = /^([^?]*)\??(.*)$/s.exec(request.url ?? '')!;
        if (path !== PATH || request.method !== 'GET') return answer('Not found.', 404);
        const searchParams = new URLSearchParams(query);
        if (searchParams.get('state') !== state) return answer('This is not the login that was started.', 400);
        const code = searchParams.get('code');
        if (code !== null) return resolve({ code, answer });
        const problem = searchParams.get('error_description') ?? searchParams.get('error') ?? 'no code was sent';
        answer(`The login failed: ${problem}`);
        reject(new Error(`the provider refused: ${problem}`));
      });
    });
  }

  /** Lets an answer that is being sent arrive. */
  stop(): Promise<void> {
    return new Promise((resolve) => {
      const all = foregroundClock.setTimer(STOP_MS, () => this.server.closeAllConnections());
      this.server.close(() => {
        all.cancel();
        resolve();
      });
    });
  }
}
