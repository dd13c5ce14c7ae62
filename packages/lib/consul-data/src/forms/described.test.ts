import { KIND_NAMES } from '@tribune/config-entry';
import { MsgpackWriter, unpackFirst } from '@tribune/formats/msgpack';
import * as api from '@tribune/http-api';
import { formOf } from './described';
import { entryForm } from './entries';
import type { Form } from './form';

function packed(form: Form<unknown>, value: unknown): Buffer {
  const out = new MsgpackWriter();
  form.write(value, out);
  return out.finish();
}
const back = (form: Form<unknown>, value: unknown) => form.read(unpackFirst(packed(form, value), 1)[0]);

test.each([
  ['a text', api.named('structs.Mode'), 'a', 'a161'],
  ['a flag', api.omitEmpty(api.bool), undefined, 'c2'],
  ['an integer', api.uint32, 7, '07'],
  ['a float', api.float32, 1, 'cb3ff0000000000000'],
  ['a duration', api.durationText, '10s', 'cf00000002540be400'],
  ['no list', api.list(api.text), undefined, 'c0'],
  ['a map', api.map(api.int), { a: 1 }, '81a16101'],
  ['a record', api.record('Part', { B: api.int, A: api.as('a', api.text) }), undefined, '82a141a0a14200'],
  ['no record', api.optional(api.record('Part', { A: api.text })), undefined, 'c0'],
])('a member that is %s', (_, type: api.Type<unknown>, value, bytes) => {
  expect(packed(formOf(api.record('New', { N: type })), { N: value }).toString('hex')).toBe(`81a14e${bytes}`);
});

test('a type without a form is refused', () => {
  expect(() => formOf({ ...api.int, goName: 'complex128' })).toThrow('complex128 has no form');
});

test('members that differ from JSON do so wherever their record is', () => {
  const Service = { ID: 'web', Protected: true };
  const read = back(formOf(api.serviceHealthRecord), { Service }) as Record<string, object>;
  expect(read.Node).toMatchObject({ Partition: '' });
  expect(read.Service).toMatchObject({ ID: 'web' });
  expect(read.Service).not.toHaveProperty('Protected');
});

const NOT_SENT = ['control-plane-request-limit', 'key-rules'];

test.each(KIND_NAMES.filter((kind) => !NOT_SENT.includes(kind)))('an entry of %s keeps what all have', (kind) => {
  const entry = { Meta: { a: 'b' }, Hash: 3, CreateIndex: 4, ModifyIndex: 5 };
  expect(back(entryForm(kind), entry)).toMatchObject(entry);
});

test.each([...NOT_SENT, 'constructor'])('%s is no kind for agents of Consul', (kind) => {
  expect(() => entryForm(kind)).toThrow(`invalid config entry kind: ${kind}`);
});
