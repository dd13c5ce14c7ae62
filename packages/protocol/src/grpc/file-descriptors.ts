import { loadSync, type PackageDefinition } from '@grpc/proto-loader';
import {
  DescriptorProto,
  FileDescriptorProto,
  type IDescriptorProto,
  type IFileDescriptorProto,
} from 'protobufjs/ext/descriptor';

/**
 * `.proto` files with descriptors for clients that use reflection. Strict clients (protobuf's own libraries, so also grpcurl) do not
 * accept those of proto-loader: fields must have the names of the file, the entry of a map field `tagged_addresses` must be called
 * `TaggedAddressesEntry`, the syntax must be proto3, and a file must import those whose types it uses.
 */
export function describedPackage(files: readonly string[], includeDirs: readonly string[]): PackageDefinition {
  // Read together: what several of them use, such as Google's types, must be described once.
  const loaded = loadSync([...files], { includeDirs: [...includeDirs], keepCase: true });
  const repaired = new Map<Buffer, Buffer>();
  const repairOnce = (bytes: Buffer): Buffer => {
    const known = repaired.get(bytes) ?? repairedFile(bytes, loaded);
    repaired.set(bytes, known);
    return known;
  };
  return Object.fromEntries(
    Object.entries(loaded).map(([name, entry]) => {
      const { fileDescriptorProtos } = entry as { readonly fileDescriptorProtos?: readonly Buffer[] };
      if (!fileDescriptorProtos) return [name, entry];
      return [name, { ...entry, fileDescriptorProtos: fileDescriptorProtos.map(repairOnce) }];
    }),
  ) as PackageDefinition;
}

function repairedFile(bytes: Buffer, all: PackageDefinition): Buffer {
  const file = FileDescriptorProto.toObject(FileDescriptorProto.decode(bytes));
  const messages = (file.messageType as IDescriptorProto[] | undefined) ?? [];
  const repaired = {
    ...file,
    syntax: 'proto3',
    dependency: importsOf(file, all),
    messageType: messages.map(repairedMessage),
  };
  return Buffer.from(FileDescriptorProto.encode(FileDescriptorProto.fromObject(repaired)).finish());
}

/** proto-loader makes one file of each package, and names it after that. */
function importsOf(
  { package: own = '', messageType = [], service = [] }: IFileDescriptorProto,
  all: PackageDefinition,
): string[] {
  const methods = service.flatMap(({ method = [] }) => method);
  const used = [...messageType.flatMap(typesIn), ...methods.flatMap((one) => [one.inputType!, one.outputType!])];
  const packages = new Set(used.map((type) => fullName(type, own.split('.'), all)?.replace(/\.[A-Z].*/, '') ?? own));
  packages.delete(own);
  return [...packages].map((name) => `${name.replaceAll('.', '_')}.proto`);
}

const typesIn = ({ field = [], nestedType = [] }: IDescriptorProto): string[] => [
  ...field.flatMap(({ typeName }) => typeName || []),
  ...nestedType.flatMap(typesIn),
];

/** Looks a type up from the innermost package outwards. It finds none that is nested in the message that uses it. */
function fullName(type: string, scope: readonly string[], all: PackageDefinition): string | undefined {
  if (type.startsWith('.')) return type.slice(1);
  const name = [...scope, type].join('.');
  if (name in all) return name;
  return scope.length === 0 ? undefined : fullName(type, scope.slice(0, -1), all);
}

/** Entries of maps are looked for by the name that follows from their field's. */
function repairedMessage(message: IDescriptorProto): IDescriptorProto {
  const entries = new Set((message.nestedType ?? []).filter(isMapEntry).map(({ name }) => name));
  const fieldOf = new Map<string, string>();
  const field = (message.field ?? []).map((one) => {
    if (!entries.has(one.typeName ?? undefined)) return one;
    const typeName = entryName(one.name!);
    fieldOf.set(one.typeName!, typeName);
    return { ...one, typeName };
  });
  const nestedType = (message.nestedType ?? []).map((one) =>
    isMapEntry(one) ? { ...one, name: fieldOf.get(one.name!) ?? one.name } : repairedMessage(one),
  );
  return DescriptorProto.fromObject({ ...message, field, nestedType }) as IDescriptorProto;
}

const isMapEntry = ({ options }: IDescriptorProto): boolean => options?.mapEntry === true;

/** `tagged_addresses` → `TaggedAddressesEntry`, as protoc does it. */
const entryName = (field: string): string =>
  `${field.replace(/(^|_)([a-z0-9])/g, (_, __, letter: string) => letter.toUpperCase())}Entry`;
