import { textsIn, xmlOf } from './xml';

test.each([
  ['references', '<a><Key>&lt;&#x26;&#228;</Key></a>', ['<&ä']],
  ['a byte order mark', '\uFEFF<?xml version="1.0" encoding="utf-8"?><a><Key>007</Key></a>', ['007']],
  ['attributes', '<a xmlns="urn:a"><Key Encoded="false"> x </Key><Key /></a>', [' x ', '']],
  ['comments and CDATA', '<a><!-- <Key>x</Key> --><Key><![CDATA[<y>]]></Key></a>', ['<y>']],
])('texts are read from a document with %s', (_, text, expected) => {
  expect(textsIn(xmlOf(text, 'the list'), 'Key')).toEqual(expected);
});

test.each([
  ['is empty', '', 'is not well-formed XML'],
  ['is cut off', '<a><Key>secret</Key>', 'is not well-formed XML'],
  ['uses an entity of its own', '<!DOCTYPE a [<!ENTITY e "secret">]><a>&e;</a>', 'is not well-formed XML'],
  ['is too large', `<a>${'<b/>'.repeat(500_000)}</a>`, 'has more than 500000 tags'],
])('a document that %s is refused without being quoted', (_, text, reason) => {
  expect(() => xmlOf(text, 'the list')).toThrow(new Error(`the list ${reason}`));
});
