import { decodeDeltas, type Delta } from '@tribune/state-store';
import { Batch, History } from './history';

const setting = (name: string, revision: number): Delta => ({
  table: 'settings',
  op: 'put',
  row: { name, value: '', createIndex: revision, modifyIndex: revision },
});
const batch = (after: number, last: number, weight = 1): Batch => {
  const revisions = Array.from({ length: last - after }, (_, i) => ({
    revision: after + 1 + i,
    deltas: [setting(`s${after + 1 + i}`, after + 1 + i)],
  }));
  return new Batch(after, last, revisions, weight);
};
const names = (bytes: Uint8Array | undefined): string[] =>
  bytes ? decodeDeltas(bytes).map((delta) => (delta.row as { name: string }).name) : [];

describe('a batch', () => {
  it('is encoded once for all subscribers at its start', () => {
    const three = batch(4, 7);
    expect(names(three.rows('all', 4))).toEqual(['s5', 's6', 's7']);
    expect(three.rows('all', 2)).toBe(three.rows('all', 4));
  });

  it('contains only newer changes for a subscriber at a position within it', () => {
    expect(names(batch(4, 7).rows('all', 6))).toEqual(['s7']);
  });

  it('contains only the selected rows of a topic', () => {
    const deltas = [setting('a', 5), setting('b', 5)];
    const one = new Batch(4, 5, [{ revision: 5, deltas, selected: new Map([['sessions', [deltas[1]!]]]) }], 1);
    expect(names(one.rows('sessions', 4))).toEqual(['b']);
    expect(one.rows('catalog', 4)).toBeUndefined();
  });

  it('finds the rows of each topic among many revisions', () => {
    const revisions = Array.from({ length: 100 }, (_, i) => {
      const deltas = [setting(`s${i + 1}`, i + 1)];
      return { revision: i + 1, deltas, selected: new Map([[`topic-${i % 40}`, deltas]]) };
    });
    const large = new Batch(0, 100, revisions, 1);
    expect(names(large.rows('topic-0', 0))).toEqual(['s1', 's41', 's81']);
    expect(names(large.rows('topic-1', 2))).toEqual(['s42', 's82']);
    expect(large.rows('topic-40', 0)).toBeUndefined();
  });
});

describe('the history', () => {
  it('finds the batch that continues a position', () => {
    const history = new History(0);
    for (const [after, last] of [
      [0, 3],
      [3, 4],
      [9, 12],
    ] as const)
      history.push(batch(after, last));
    expect(history.next(0)?.last).toBe(3);
    expect(history.next(2)?.last).toBe(3);
    expect(history.next(3)?.last).toBe(4);
    expect(history.next(6)?.last).toBe(12);
    expect(history.next(12)).toBeUndefined();
  });

  it('drops the oldest batches above the limit of revisions, and knows which positions are lost', () => {
    const history = new History(0, { revisionsMax: 4, bytesMax: 100 });
    for (let i = 0; i < 5000; i += 2) history.push(batch(i, i + 2));
    expect(history.reaches(4995)).toBe(false);
    expect(history.reaches(4996)).toBe(true);
    expect(history.next(4996)?.last).toBe(4998);
  });

  it('keeps the encodings of its newest batches only, and still serves the older ones', () => {
    const history = new History(0, { revisionsMax: 2000, bytesMax: Infinity });
    history.hasSubscribers = true;
    const rowsAfter = (position) => history.next(position).rows('all', position);
    const sent = Array.from({ length: 5000 }, (_, at) => {
      history.push(batch(at, at + 1));
      return rowsAfter(at);
    });
    expect(rowsAfter(4500)).toBe(sent[4500]);
    expect(rowsAfter(3500)).not.toBe(sent[3500]);
    expect(names(rowsAfter(3500))).toEqual(['s3501']);
  });

  it('drops the oldest batches above the limit of bytes', () => {
    const history = new History(0, { revisionsMax: 100, bytesMax: 10 });
    history.push(batch(0, 1, 6));
    history.push(batch(1, 2, 6));
    expect([history.reaches(0), history.reaches(1)]).toEqual([false, true]);
  });

  it('drops even a single batch above the limit, so that its subscribers get a snapshot', () => {
    const history = new History(0, { revisionsMax: 100, bytesMax: 10 });
    history.push(batch(0, 1, 11));
    expect([history.reaches(0), history.next(1)]).toEqual([false, undefined]);
  });
});
