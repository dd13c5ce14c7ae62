import { askSigned, endpointFrom, environmentOf, findCredentials, regionalEndpoint } from '@tribune/cloud/aws';
import { textOf } from '@tribune/cloud/remote';
import { messageOf, sleep, systemClock } from '@tribune/platform';

type Members = Readonly<Record<string, unknown>>;

/** It takes some seconds to create a certificate, and up to two minutes for an authority. Milliseconds. */
const PAUSES_MS: readonly number[] = [200, 500, 1_000, 3_000, ...Array.from({ length: 24 }, () => 5_000)];

/** AWS Private Certificate Authority, with the credentials of this machine. */
export class PcaClient {
  constructor(private readonly region: string) {}

  async ask(operation: string, members: Members): Promise<Members> {
    const { env } = process;
    const { region } = this;
    const url = new URL(endpointFrom(env, 'ACM_PCA') || regionalEndpoint('acm-pca', region));
    const headers = { 'content-type': 'application/x-amz-json-1.1', 'x-amz-target': `ACMPrivateCA.${operation}` };
    const credentials = await findCredentials({ ...environmentOf(env, 'tribune'), region }, env);
    const call = { url, headers, body: JSON.stringify(members) };
    return JSON.parse(
      (await textOf(await askSigned(call, credentials, { region, service: 'acm-pca' }))) || '{}',
    ) as Members;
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
