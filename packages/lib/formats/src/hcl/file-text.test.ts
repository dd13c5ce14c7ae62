import { commentedText, exactText, hclText } from './file-text';

const latin1 = (text) => Buffer.from(text, 'latin1');

describe.each([exactText, commentedText, hclText])('%p', (textOf) => {
  test.each([
    ['a = "Łódź"\n', 'a = "Łódź"\n'],
    ['\uFEFF{}', '{}'],
    ['', ''],
    ['a = "\uFFFD"', 'a = "\uFFFD"'],
  ])('reads %j', (given, expected) => expect(textOf(Buffer.from(given))).toBe(expected));

  test.each([
    ['a value in Latin-1', latin1('a = 1\nb = "Zo\xeb"'), 'line 2, column 8'],
    ['JSON in Latin-1', latin1('{"b": "Zo\xeb"}'), 'line 1, column 10'],
    ['UTF-16', Buffer.from('\uFEFFa = 1', 'utf16le'), 'line 1, column 1'],
    ['UTF-16 of the other byte order', Buffer.from('\uFEFFa = 1', 'utf16le').swap16(), 'line 1, column 1'],
  ])('refuses %s', (_, given, place) => expect(() => textOf(given)).toThrow(`${place}: the text is not UTF-8`));
});

test.each([
  [commentedText, '# Zo\xeb\na: b # \xeb\n'],
  [hclText, '# Zo\xeb\na = 1 // \xeb\n/* \xeb */\n'],
])('%p ignores the bytes of comments', (textOf, text) => {
  expect(textOf(latin1(text))).toBe(text.replaceAll('\xeb', '\uFFFD'));
  expect(() => textOf(latin1(`${text}b = "a#\xeb"`))).toThrow(`line ${text.split('\n').length}, column 8`);
});
