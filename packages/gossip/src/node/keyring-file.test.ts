import { RecordingLogger } from '@tribune/testkit';
import { KeyringFile } from './keyring-file';

const [FIRST, SECOND] = [1, 2].map((byte) => Buffer.alloc(32, byte));

function keyringWith(write) {
  const files = { read: () => JSON.stringify([FIRST.toString('base64')]), write };
  return KeyringFile.load({ path: 'local.keyring', files, logger: new RecordingLogger() }, undefined);
}

test('an operation that many pools repeat is written once, and all wait for that write', async () => {
  const write = jest.fn().mockResolvedValue(undefined);
  const file = keyringWith(write);
  file.apply('use', FIRST);
  expect(file.saving).toBeUndefined();
  for (let pool = 0; pool < 12; pool++) file.apply('install', SECOND);
  await expect(file.saving).resolves.toBeUndefined();
  expect(write.mock.calls).toEqual([
    ['local.keyring', expect.stringContaining(SECOND.toString('base64')), { durable: true }],
  ]);
});

test('an operation whose write has failed is written when it is repeated', async () => {
  const write = jest.fn().mockRejectedValueOnce(new Error('disk full')).mockResolvedValue(undefined);
  const file = keyringWith(write);
  file.apply('install', SECOND);
  await expect(file.saving).rejects.toThrow('disk full');
  file.apply('install', SECOND);
  await file.saving;
  expect(write).toHaveBeenCalledTimes(2);
});
