import type { JournalApi } from '../api/journal';
import { pageToWire, queryFromWire } from './journal-wire';
import type { Implementation, JournalProto } from './messages';
import { tokenOf } from './permission';
import { unary } from './server';

/** `journal.v1` over gRPC. */
export function journalService(api: JournalApi): Implementation<JournalProto['Journal']> {
  return {
    read: unary(async (request, call) => {
      const abort = new AbortController();
      call.on('cancelled', () => abort.abort());
      return pageToWire(await api.read(queryFromWire(request), tokenOf(call), abort.signal));
    }),
  };
}
