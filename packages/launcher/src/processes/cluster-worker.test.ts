import cluster from 'node:cluster';
import { EventEmitter } from 'node:events';
import { forkWorker } from './cluster-worker';

afterEach(() => jest.restoreAllMocks());

test("if the cluster's messages change, workers run without the patches, with one warning for each", () => {
  const warnings = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  jest.spyOn(cluster, 'setupPrimary').mockImplementation(() => undefined);
  const send = () => true;
  for (let count = 0; count < 2; count++) {
    const child = Object.assign(new EventEmitter(), { connected: true, send });
    const worker = Object.assign(new EventEmitter(), { process: child });
    jest.spyOn(cluster, 'fork').mockReturnValue(worker);
    forkWorker('worker.js', [], { serialization: 'advanced', stdio: [], execArgv: [], env: {} });
    child.emit('internalMessage', { action: 'online' });
    worker.emit('online');
    worker.emit('listening', { addressType: 4, port: 8500 });
    expect(child.send).toBe(send);
  }
  expect(warnings.mock.calls.map(([text]) => text.split(' is not')[0])).toEqual([
    "the cluster's message format",
    "the cluster's listener",
  ]);
});
