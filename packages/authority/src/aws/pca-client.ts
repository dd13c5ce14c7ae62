import {
  askAws,
  endpointFrom,
  environmentOf,
  findCredentials,
  hashOf,
  regionalEndpoint,
  signedHeaders,
  textOf,
  withRetries,
} from '@tribune/platform/aws';
import { messageOf, sleep, systemClock } from '@tribune/platform';

type Members = Readonly<Record<string, unknown>>;

/** It takes some seconds to create a certificate, and up to two minutes for an authority. Milliseconds. */
const PAUSES_MS: readonly number[] = [200, 500, 1_000, 3_000, ...Array.from({ length: 24 }, () => 5_000)];

/** AWS Private Certificate Authority, with the credentials of this machine. */
export class PcaClient {
  constructor(private readonly region: string) {}

  ask(operation: string, members: Members): Promise<Members> {
    return withRetries(() => this.askOnce(operation, members));
  }

  private async askOnce(operation: string, members: Members): Promise<Members> {
    const { env } = process;
    const url = new URL(endpointFrom(env, 'ACM_PCA') || regionalEndpoint('acm-pca', this.region));
    const body = JSON.stringify(members);
    const headers = {
      'content-type': 'application/x-amz-json-1.1',
      'content-length': String(Buffer.byteLength(body)),
      'x-amz-target': `ACMPrivateCA.${operation}`,
    };
    const credentials = await findCredentials({ ...environmentOf(env, 'tribune'), region: this.region }, env);
    const unsigned = { method: 'POST', host: url.host, path: url.pathname, query: {}, headers, bodyHash: hashOf(body) };
    const signed = signedHeaders(unsigned, credentials, { region: this.region, service: 'acm-pca' }, new Date());
    return JSON.parse((await textOf(await askAws({ method: 'POST', url, headers: signed, body }))) || '{}') as Members;
  }

  /** Asks until the answer is there. */
  async askUntil<T>(operation: string, members: Members, found: (answer: Members) => T | undefined): Promise<T> {
    for (const pauseMs of PAUSES_MS) {
      await sleep(systemClock, pauseMs);
      const answer = await this.ask(operation, members).catch((error: unknown) => {
        if (messageOf(error).includes('RequestInProgressException')) return {};
        throw error;
      });
      const value = found(answer);
      if (value !== undefined) return value;
    }
    throw new Error(`AWS has not answered ${operation} in time`);
  }
}
