import { HclError } from './hcl-error';
import { hclItems, HCL_DEPTH_MAX, jsonItems, type HclItem, type HclNode } from './syntax';

/** Items as `key(offset)=value`, so that one line shows a tree. */
const shown = (items: readonly HclItem[]): string => items.map(showItem).join(' ');
const showItem = ({ keys, isAssigned, value }: HclItem): string =>
  `${keys.map(({ text, at }) => `${text}(${at})`).join(' ')}${isAssigned ? '=' : ' '}${showNode(value)}`;

function showNode(node: HclNode): string {
  if (node.kind === 'literal') return JSON.stringify(node.value);
  return node.kind === 'list' ? `[${node.elements.map(showNode).join(' ')}]` : `{${shown(node.items)}}`;
}

test('HCL gives its items with their places, repeated ones too', () => {
  expect(shown(hclItems('a = 1\na "b" { c = [true] }'))).toBe('a(0)=1 a(6) b(8) {c(14)=[true]}');
});

test.each<[string, string]>([
  ['{}', ''],
  [' {"a": {"b": [1, -2.5e1, "x"]}, "c": true,}', 'a(2)={b(8)=[1 -25 "x"]} c(32)=true'],
  ['{"a": null}', 'a(1)=""'],
  [String.raw`{"a": "\u00e7\/\ud83d\ude00 ${'$'}{"}`, 'a(1)="ç/😀 ${"'],
])('JSON gives the same: %s', (text, expected) => expect(shown(jsonItems(text))).toBe(expected));

test.each<[string, string]>([
  ['[]', 'line 1, column 1: expected "{", found "["'],
  ['{"a" 1}', 'line 1, column 6: expected ":", found "1"'],
  ['{"a": 1\n "b": 2}', 'line 2, column 2: expected "," or "}", found "b"'],
  ['{"a": b}', 'line 1, column 7: unexpected "b"'],
  ['{"a": "b}', 'line 1, column 7: string is not closed'],
  ['{"a": "\\q"}', 'line 1, column 7: string has a control character or an unknown escape'],
  ['{1: 2}', 'line 1, column 2: expected a key, found "1"'],
  ['{} {}', 'line 1, column 4: expected the end of the text, found "{"'],
  ['{"a":'.repeat(HCL_DEPTH_MAX + 2), 'line 1, column 507: nested deeper than 100 levels'],
])('JSON is refused with the place: %s', (text, message) => {
  expect(() => jsonItems(text)).toThrow(HclError);
  expect(() => jsonItems(text)).toThrow(message);
});
