import { SimClock } from '@tribune/testkit';
import { createQueryResources, QueryRun } from '../../core/queries/query-run';
import { encodeContent } from './content';
import { EncodedRuns } from './encoded-runs';

interface Row {
  readonly id: number;
}

function lister() {
  const clock = new SimClock();
  const runs = new EncodedRuns<Row>({ hashOf: ({ id }) => id, bytesOf: () => 1 }, clock);
  const resources = createQueryResources({ queryTimeMs: 600_000, replyBytesMax: 1 << 20 });
  /** Compares the body with one that reuses nothing, and returns how many rows were encoded for it. */
  const list = async (rows: readonly Row[], layout: 'compact' | 'pretty' = 'compact', form = 'ä'): Promise<number> => {
    const encode = jest.fn(({ id }: Row, isIndented: boolean) => `"${id} ${isIndented} ${form}"`);
    const bodyOf = async (more: object) =>
      String(
        (await encodeContent({ kind: 'list', rows, encode, ...more }, layout, new QueryRun(resources, () => true)))
          .body,
      );
    const body = await bodyOf({ reuses: { runs, form } });
    const encoded = encode.mock.calls.length;
    expect(body).toBe(await bodyOf({}));
    return encoded;
  };
  return { list, clock };
}

const ROWS = Array.from({ length: 1_000 }, (_, id) => ({ id }));

test('after a change, only the rows near it are encoded again', async () => {
  const { list } = lister();
  expect([await list(ROWS), await list(ROWS)]).toEqual([1_000, 0]);
  for (const changed of [ROWS.with(500, { id: 500 }), ROWS.toSpliced(3, 0, { id: 1 }), ROWS.toSpliced(470, 1)]) {
    await list(ROWS);
    const encoded = await list(changed);
    expect(encoded).toBeGreaterThan(0);
    expect(encoded).toBeLessThan(100);
  }
});

test('runs are not reused for another form, and are dropped after a while', async () => {
  const { list, clock } = lister();
  expect([await list(ROWS), await list(ROWS, 'pretty'), await list(ROWS, 'pretty', 'b')]).toEqual([
    1_000, 1_000, 1_000,
  ]);
  clock.advance(30_000);
  expect(await list(ROWS, 'pretty', 'b')).toBe(1_000);
});

test('queries for the same rows share one body, until a row changes', async () => {
  const runs = new EncodedRuns<Row>({ hashOf: ({ id }) => id, bytesOf: () => 1 }, new SimClock());
  const resources = createQueryResources({ queryTimeMs: 600_000, replyBytesMax: 1 << 20 });
  const bodyOf = async (rows: readonly Row[]): Promise<unknown> => {
    const content = { kind: 'list', rows, encode: ({ id }: Row) => String(id), reuses: { runs, form: '' } } as const;
    return (await encodeContent(content, 'compact', new QueryRun(resources, () => true))).body;
  };
  const first = await bodyOf(ROWS);
  expect((await bodyOf([...ROWS])) === first).toBe(true);
  expect(JSON.parse(String(await bodyOf(ROWS.with(500, { id: -1 }))))[500]).toBe(-1);
});
