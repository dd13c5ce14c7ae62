import { Crc64 } from './crc64';

test('gives the check value of CRC-64/XZ, in pieces as at once', () => {
  for (const pieces of [['123456789'], ['1', '2345', '6789']]) {
    const crc = new Crc64();
    for (const piece of pieces) crc.update(Buffer.from(piece));
    expect(crc.digest().toString('hex')).toBe('995dc9bbdf1939fa');
  }
});
