import { Enum, Type } from 'protobufjs';
import { loadService, PROTO_ROOT } from './load-service';
import { methodsOf, type MessageType } from './service-methods';

const { messageCode } = require('../../../../dev/tooling/bundle/message-code.cjs');
const { index, files } = messageCode(PROTO_ROOT, __filename, (service: string) => service);

function evaluate(code: string) {
  const module = { exports: {} };
  const load = (name: string) => (name.startsWith('./') ? evaluate(new Map(files).get(name.slice(2))) : require(name));
  new Function('require', 'exports', 'module', code)(load, module.exports, module);
  return module.exports;
}

/** The module that the bundle has in the place of this one. */
const generated = evaluate(index) as { methodsOf(service: string): ReturnType<typeof methodsOf> };

/** A message with every field, to some depth. */
function sampleOf(type: Type, depth = 0): object {
  const valueOf = (field: Type['fieldsArray'][number]): unknown => {
    const { resolvedType } = field.resolve();
    if (resolvedType instanceof Enum) return Object.keys(resolvedType.values).at(-1);
    if (resolvedType) return sampleOf(resolvedType, depth + 1);
    return { string: 'text', bytes: Buffer.from([0, 255]), bool: true }[field.type] ?? '7';
  };
  const fields = type.fieldsArray.filter((field) => depth < 3 || !(field.resolve().resolvedType instanceof Type));
  return Object.fromEntries(
    fields.map((field) => {
      const value = valueOf(field);
      return [field.name, field.map ? { key: value } : field.repeated ? [value, value] : value];
    }),
  );
}

const OPTIONS = { longs: String, enums: String, defaults: true, oneofs: true };

test.each([
  ['tribune.state.v1.State', 'tribune/state/v1/state.proto'],
  ['tribune.raft.v1.RaftTransport', 'tribune/raft/v1/raft.proto'],
  ['tribune.catalog.v1.Catalog', 'tribune/catalog/v1/catalog.proto'],
  ['tribune.agent.v1.Agent', 'tribune/agent/v1/agent.proto'],
])('in the bundle, messages of %s are the same', (service, file) => {
  const expected = methodsOf(service, file, PROTO_ROOT);
  const actual = generated.methodsOf(service);
  expect(actual.map(({ name, requestStream, responseStream }) => [name, requestStream, responseStream])).toEqual(
    expected.map(({ name, requestStream, responseStream }) => [name, requestStream, responseStream]),
  );
  const encode = (type: MessageType, value: object): Uint8Array => type.encode(type.fromObject(value)).finish();
  expected.forEach(({ request, response }, i) => {
    for (const [type, other] of [
      [request, actual[i]!.request],
      [response, actual[i]!.response],
    ] as const) {
      const bytes = encode(type, sampleOf(type as Type));
      expect(encode(other, sampleOf(type as Type))).toEqual(bytes);
      // A valid message has only one field of each oneof.
      const valid = type.encode(type.decode(bytes)).finish();
      expect(other.toObject(other.decode(valid), OPTIONS)).toEqual(type.toObject(type.decode(bytes), OPTIONS));
      expect(other.toObject(other.decode(new Uint8Array()), OPTIONS)).toEqual(
        type.toObject(type.decode(new Uint8Array()), OPTIONS),
      );
    }
  });
});

test.each(['0', '4294967295', '4294967296', '9007199254740991', '9007199254740993', '18446744073709551615'])(
  'in the bundle, the integer %s stays exact',
  (revision) => {
    const { response } = generated.methodsOf('tribune.state.v1.State').find(({ name }) => name === 'ReadFences')!;
    const bytes = response.encode(response.fromObject({ revision })).finish();
    expect(response.toObject(response.decode(bytes), OPTIONS)).toMatchObject({ revision });
  },
);

test('a text with a lone surrogate does not make its message unreadable', () => {
  const { requestSerialize, requestDeserialize } = loadService('tribune.kv.v1.KV').definition.Get!;
  expect(requestDeserialize(requestSerialize({ key: 'a\ud800b' })).key).toMatch(/^a\ufffd+b$/);
});

test('a given default is sent, also by the code of the bundle', () => {
  const service = 'tribune.kv.v1.KV';
  for (const methods of [methodsOf(service, 'tribune/kv/v1/kv.proto', PROTO_ROOT), generated.methodsOf(service)]) {
    const { request } = methods.find(({ name }) => name === 'Get');
    expect(request.encode(request.fromObject({ key: '' })).finish()).toHaveLength(2);
  }
});
