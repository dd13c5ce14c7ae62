import { cutHead, TailBuffer, truncateHead } from './output';

test('a short output is unchanged', () => {
  expect(truncateHead('abc', 3)).toBe('abc');
});

test('a long note is truncated at the end, with its original length', () => {
  expect(truncateHead('abcdef', 4)).toBe('abcd ... (captured 4 of 6 bytes)');
});

test('UTF-8 characters are not split', () => {
  expect(cutHead(Buffer.from('aé'), 2).toString()).toBe('a');
  expect(cutHead(Buffer.from('aé'), 3).toString()).toBe('aé');
});

test('a long stream is truncated at the start, with its original length', () => {
  const tail = new TailBuffer(4);
  for (const chunk of ['ab', 'cdefgh', 'ij']) tail.write(Buffer.from(chunk));
  expect(tail.toString()).toBe('Captured 4 of 10 bytes\n...\nghij');
});

test('a short stream is complete', () => {
  const tail = new TailBuffer(4);
  expect([tail.isEmpty, tail.toString()]).toEqual([true, '']);
  tail.write(Buffer.from('abcd'));
  expect([tail.isEmpty, tail.toString()]).toEqual([false, 'abcd']);
});

test('the end of a stream begins with a whole character, in whatever pieces it arrives', () => {
  const bytes = Buffer.from(`${'é'.repeat(50)}end`);
  for (const size of [1, 2, 7, 200]) {
    const tail = new TailBuffer(40);
    for (let at = 0; at < bytes.length; at += size) tail.write(bytes.subarray(at, at + size));
    expect(tail.text).toBe(`${'é'.repeat(18)}end`);
  }
});
