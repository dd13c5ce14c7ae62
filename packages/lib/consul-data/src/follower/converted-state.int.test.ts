import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { MsgpackWriter } from '@tribune/formats/msgpack';
import { StateMachine } from '@tribune/state-store';
import { convertSnapshot } from './converted-snapshot';
import { ConvertedState } from './converted-state';
import { FollowerStore } from './follower-store';

const OPERATION = 7;

/** The request `PUT /v1/kv/large`. */
function request() {
  const writer = new MsgpackWriter().byte(2).map(2).raw('Op').raw('set').raw('DirEnt');
  return Buffer.from(writer.map(2).raw('Key').raw('large').raw('Value').raw('both halves').finish());
}

/** A snapshot at index 5 that holds the first of two parts. */
function snapshotWith(data) {
  const writer = new MsgpackWriter().map(1).raw('LastIndex').integer(4);
  writer.byte(29).map(1).raw('ChunkMap').map(1).integer(OPERATION).array(2);
  writer.map(5).raw('Data').raw(data);
  for (const [name, value] of Object.entries({ NumChunks: 2, OpNum: OPERATION, SequenceNum: 0, Term: 3 }))
    writer.raw(name).integer(value);
  return Readable.from([writer.nil().finish()]);
}

test('the log completes a request that began before the snapshot, also after a restart', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'follower-'));
  const first = await FollowerStore.open(directory);
  const { chunks, ...rest } = await convertSnapshot(snapshotWith(request().subarray(0, 20)));
  const publish = await first.stageSnapshot({ index: 5, term: 3, peers: [], ...rest }, chunks);
  await publish();
  const secondOfTwo = Buffer.from([8, OPERATION, 16, 1, 24, 2]);
  await first.append([{ index: 6, term: 3, kind: 0, data: request().subarray(20), extensions: secondOfTwo }]);
  await first.close();

  const store = await FollowerStore.open(directory);
  const machine = new StateMachine();
  const state = new ConvertedState(machine, store);
  await state.advance(6);
  await store.close();
  rmSync(directory, { recursive: true });
  expect(Buffer.from(machine.view.tables.kv.get('large').value).toString()).toBe('both halves');
  expect(state.isWithinRequest).toBe(false);
});
