import { Inject, Injectable } from '@nestjs/common';
import { HttpError } from '@tribune/platform/http-error';
import { RpcError, type JournalApi, type JournalPage, type JournalQuery, httpErrorOfRpc } from '@tribune/protocol';
import { JOURNAL } from '../../wiring/tokens';

/** The journal, for requests. */
@Injectable()
export class JournalReads implements JournalApi {
  constructor(@Inject(JOURNAL) readonly api: JournalApi) {}

  read(query: JournalQuery, token = '', signal?: AbortSignal): Promise<JournalPage> {
    return this.page(query, token, signal);
  }

  /** @param token the secret of who asks */
  async page(query: JournalQuery, token: string, signal?: AbortSignal): Promise<JournalPage> {
    try {
      return await this.api.read(query, token, signal);
    } catch (error) {
      // Everything else says what is wrong with the request.
      const isUnavailable = error instanceof RpcError && httpErrorOfRpc(error)?.status === 500;
      throw isUnavailable
        ? new HttpError(503, `The journal cannot be read: ${error.message}`, { cause: error })
        : error;
    }
  }

  /** All pages from the first one on. */
  async *pages(query: JournalQuery, token: string): AsyncGenerator<JournalPage> {
    for (let cursor = query.cursor; ;) {
      const page = await this.page({ ...query, cursor }, token);
      yield page;
      if (page.next === undefined) return;
      cursor = page.next;
    }
  }
}
