import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Root } from 'protobufjs';
import {
  FileDescriptorProto,
  FileDescriptorSet,
  type IDescriptorProto,
  type IFileDescriptorProto,
} from 'protobufjs/ext/descriptor';
import { describedPackage } from './file-descriptors';
import { PROTO_ROOT } from './load-service';

function descriptorsOf(...files: readonly string[]): IFileDescriptorProto[] {
  const described = describedPackage(
    files.map((file) => join(PROTO_ROOT, file)),
    [PROTO_ROOT],
  );
  const bytes = Object.values(described).flatMap((entry) => (entry.fileDescriptorProtos as Buffer[] | undefined) ?? []);
  return [...new Set(bytes)].map((one) => FileDescriptorProto.toObject(FileDescriptorProto.decode(one)));
}

const catalog = descriptorsOf('tribune/catalog/v1/catalog.proto');
const node = catalog[0]!.messageType!.find(({ name }) => name === 'Node')!;

test('one file, which says that it is proto3', () => {
  expect(catalog.map((file) => [file.package, file.syntax])).toEqual([['tribune.catalog.v1', 'proto3']]);
});

test('types that several files use are described together', () => {
  const folder = 'hashicorp/consul';
  const files = descriptorsOf(`${folder}/connectca/ca.proto`, `${folder}/dataplane/dataplane.proto`);
  const shared = files.filter((file) => file.package === 'google.protobuf');
  expect(shared).toHaveLength(1);
  expect(shared[0]!.messageType!.map(({ name }) => name)).toEqual(expect.arrayContaining(['Struct', 'Timestamp']));
});

test('fields bear the names of the contract', () => {
  expect(node.field!.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['tagged_addresses', 'create_index', 'modify_index']),
  );
});

test('map fields have entries of the name that protobuf demands', () => {
  const entries = node.nestedType!.map(({ name, options }) => [name, options?.mapEntry]);
  expect(entries).toEqual([
    ['TaggedAddressesEntry', true],
    ['MetaEntry', true],
  ]);
  const types = node.field!.filter(({ typeName }) => typeName).map(({ name, typeName }) => [name, typeName]);
  expect(types).toEqual([
    ['tagged_addresses', '.tribune.catalog.v1.Node.TaggedAddressesEntry'],
    ['meta', '.tribune.catalog.v1.Node.MetaEntry'],
    ['locality', '.tribune.catalog.v1.Locality'],
  ]);
});

test('a client can build the messages from them, and reads what the contract says', () => {
  const set = FileDescriptorSet.fromObject({ file: catalog });
  const fromDescriptor = (Root as unknown as { fromDescriptor(set: unknown): Root }).fromDescriptor(set);
  const Node = fromDescriptor.resolveAll().lookupType('tribune.catalog.v1.Node');
  const bytes = Node.encode(Node.fromObject({ node: 'n1', taggedAddresses: { lan: '10.0.0.1' } })).finish();
  const text = Buffer.from(bytes).toString('latin1');
  expect(text).toContain('n1');
});

test('a file imports exactly the files whose types it uses', () => {
  const files = descriptorsOf('hashicorp/consul/peerstream/peerstream.proto');
  const { dependency } = files.find((file) => file.package === 'hashicorp.consul.internal.peerstream')!;
  const imported = files.filter(({ name }) => dependency.includes(name)).map((file) => file.package!);
  expect(new Set(imported)).toEqual(new Set(['google.protobuf', 'hashicorp.consul.internal.peering', 'subscribe']));
  expect(dependency).toHaveLength(imported.length);
});

test('every type is used by its absolute name, because Go takes a field of the same name for a relative one', () => {
  const paths = readdirSync(PROTO_ROOT, { recursive: true, encoding: 'utf8' }).filter((path) =>
    path.endsWith('.proto'),
  );
  const [defined, used] = [new Set<string>(), [] as string[]];
  const visit = (scope: string, { field = [], nestedType = [], enumType = [] }: IDescriptorProto): void => {
    defined.add(scope);
    used.push(...field.flatMap(({ typeName }) => typeName || []));
    for (const { name } of enumType) defined.add(`${scope}.${name}`);
    for (const one of nestedType) visit(`${scope}.${one.name}`, one);
  };
  for (const { package: name, messageType, enumType, service = [] } of descriptorsOf(...paths)) {
    visit(`.${name}`, { nestedType: messageType, enumType });
    used.push(...service.flatMap(({ method = [] }) => method.flatMap((one) => [one.inputType!, one.outputType!])));
  }
  expect(used).toContain('.subscribe.Topic');
  expect(used.filter((name) => !defined.has(name))).toEqual([]);
});
