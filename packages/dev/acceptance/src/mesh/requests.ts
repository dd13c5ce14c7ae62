import { Agent, request, type OutgoingHttpHeaders } from 'node:http';

/** Connections that are kept open, as those of applications are. */
const CONNECTIONS_MAX = 4;
const TIMEOUT_MS = 10_000;

export interface Sent {
  /** @default GET */
  readonly method?: string;
  readonly headers?: OutgoingHttpHeaders;
}

/** Sends requests to a port of a sidecar, and counts the answers. */
export class Requests {
  private readonly pool = new Agent({ keepAlive: true, maxSockets: CONNECTIONS_MAX });

  constructor(
    private readonly port: number,
    private readonly host = '127.0.0.1',
  ) {}

  /** The text of the answer, or why there is none. The path is sent as it is written. */
  one(path = '/', { method = 'GET', headers = {} }: Sent = {}): Promise<string> {
    return new Promise((resolve) => {
      const sent = request(
        {
          ...{ host: '127.0.0.1', port: this.port, path, method, headers: { host: this.host, ...headers } },
          ...{ agent: this.pool, timeout: TIMEOUT_MS },
        },
        (response) => {
          let text = '';
          response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
          response.on('end', () => resolve(response.statusCode === 200 ? text : `${response.statusCode} ${text}`));
          response.on('error', ({ message }) => resolve(message));
        },
      );
      sent.on('timeout', () => sent.destroy(new Error('no answer')));
      sent.on('error', ({ message }) => resolve(message));
      sent.end();
    });
  }

  /** So many at a time as there are connections. Answer → how often it came. */
  async many(count: number): Promise<ReadonlyMap<string, number>> {
    let left = count;
    return this.whileTrue(() => left-- > 0);
  }

  /** Sends requests until `signal` is aborted. */
  until(signal: AbortSignal): Promise<ReadonlyMap<string, number>> {
    return this.whileTrue(() => !signal.aborted);
  }

  close(): void {
    this.pool.destroy();
  }

  private async whileTrue(isSo: () => boolean): Promise<ReadonlyMap<string, number>> {
    const answers = new Map<string, number>();
    const work = async (): Promise<void> => {
      while (isSo()) {
        const answer = await this.one();
        answers.set(answer, (answers.get(answer) ?? 0) + 1);
      }
    };
    await Promise.all(Array.from({ length: CONNECTIONS_MAX }, work));
    return answers;
  }
}
