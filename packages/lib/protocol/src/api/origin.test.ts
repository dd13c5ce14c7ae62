import { originProblem, ownChange, readMessage } from './origin';

test('a message is kept on one line', () => {
  expect(readMessage('')).toEqual({ message: '' });
  expect(readMessage('für Änderung 7 🚀')).toEqual({ message: 'für Änderung 7 🚀' });
  expect(readMessage(' first line\r\n\n\tsecond\u2028third\n')).toEqual({ message: 'first line second third' });
});

test.each([
  ['513 bytes', 'é'.repeat(256) + 'x', 'has 513 bytes, at most 512 are allowed'],
  ['an escape sequence', 'a\u001b[2Jb', 'contains control characters'],
  ['a zero byte', 'a\0b', 'contains control characters'],
  ['a reversed text', 'a\u202eb', 'contains control characters'],
  ['a half character', 'a\ud83d', 'is not valid UTF-8'],
  ['invalid bytes', Buffer.from([0x61, 0xff]).toString(), 'is not valid UTF-8'],
])('%s is refused', (_what, given, problem) => {
  expect(readMessage(given)).toEqual({ problem });
  expect(originProblem(ownChange('n', given))).toBe(`message ${problem}`);
});

test('512 bytes are accepted', () => {
  const message = 'é'.repeat(256);
  expect(readMessage(message)).toEqual({ message });
});

test('an origin has short names without control characters', () => {
  expect(originProblem({ node: 'web-1', address: '::1', message: '' })).toBeUndefined();
  expect(originProblem(ownChange('n'.repeat(513)))).toContain('too long');
  expect(originProblem({ node: 'n', address: '10.0.0.1\n', message: '' })).toContain('control characters');
  expect(originProblem(ownChange('n', 'two\nlines'))).toBe('message has more than one line');
});
