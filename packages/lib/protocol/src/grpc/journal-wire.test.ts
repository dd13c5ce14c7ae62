import { pageFromWire, pageToWire } from './journal-wire';
import { loadService } from './load-service';

test.each([undefined, { completeAfter: 3, trimmed: { '': 5, '\x1fdefault\x1fshop\x1f': 9 } }])(
  'a page with the shares %j arrives whole',
  (shares) => {
    const { responseSerialize, responseDeserialize } = loadService('tribune.journal.v1.Journal').definition.Read;
    const page = { entries: [], completeAfter: 9, completeAfterMs: 1, shares };
    expect(pageFromWire(responseDeserialize(responseSerialize(pageToWire(page))))).toEqual(page);
  },
);
