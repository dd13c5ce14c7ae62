import { arePlain, headerText, headerValue, validHeaders } from './header-text';

test('a value has a character for each byte in UTF-8, and is read back', () => {
  expect(Buffer.from(headerValue('Łódź'), 'latin1').toString()).toBe('Łódź');
  for (const text of ['', 'plain', 'Zoë', 'Łódź', '名前', '🙂']) expect(headerText(headerValue(text))).toBe(text);
});

test('a line end does not begin another header', () => {
  expect(headerValue('a\r\nX-Admin: yes\n')).toBe('a X-Admin: yes');
  expect(validHeaders(['X-A', 'a\nb', 'no name', 'x', 'X-É', 'x', '', 'x', 'X-B', 'Łódź'])).toEqual([
    ...['X-A', 'a b'],
    ...['X-B', 'Łódź'],
  ]);
});

test('only ASCII on one line is plain', () => {
  expect(arePlain(['X-A', 'a\tb~'])).toBe(true);
  for (const value of ['ë', 'a\n', '\x00', '\x7f']) expect(arePlain(['X-A', value])).toBe(false);
});
