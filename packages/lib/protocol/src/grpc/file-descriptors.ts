import { loadSync, type PackageDefinition } from '@grpc/proto-loader';
import { FileDescriptorProto, type IDescriptorProto, type IFileDescriptorProto } from 'protobufjs/ext/descriptor';

/**
 * `.proto` files with descriptors for clients that use reflection. Strict clients (protobuf's own libraries, so also grpcurl) do not
 * accept those of proto-loader: fields must have the names of the file, the entry of a map field `tagged_addresses` must be called
 * `TaggedAddressesEntry`, the syntax must be proto3, a file must import those whose types it uses, and type names must be absolute.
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
  const file: IFileDescriptorProto = FileDescriptorProto.toObject(FileDescriptorProto.decode(bytes));
  const scope = file.package?.split('.') ?? [];
  const messageType = (file.messageType ?? []).map((one) => repairedMessage(one, scope, [], all));
  const service = (file.service ?? []).map(({ method = [], ...rest }) => ({
    ...rest,
    method: method.map((one) => ({
      ...one,
      inputType: absoluteName(one.inputType!, scope, [], all),
      outputType: absoluteName(one.outputType!, scope, [], all),
    })),
  }));
  const named = { ...file, syntax: 'proto3', messageType, service };
  const repaired = FileDescriptorProto.fromObject({ ...named, dependency: importsOf(named) });
  return Buffer.from(FileDescriptorProto.encode(repaired).finish());
}

/** proto-loader makes one file of each package, and names it after that. */
function importsOf({ package: own = '', messageType = [], service = [] }: IFileDescriptorProto): string[] {
  const methods = service.flatMap(({ method = [] }) => method);
  const used = [...messageType.flatMap(typesIn), ...methods.flatMap((one) => [one.inputType!, one.outputType!])];
  const packages = new Set(used.map((type) => type.replace(/\.[A-Z].*/, '').slice(1)));
  packages.delete(own);
  return [...packages].map((name) => `${name.replaceAll('.', '_')}.proto`);
}

const typesIn = ({ field = [], nestedType = [] }: IDescriptorProto): string[] => [
  ...field.flatMap(({ typeName }) => typeName || []),
  ...nestedType.flatMap(typesIn),
];

/** Looks a type up from the innermost scope outwards. `nested` has the types inside the enclosing messages, which `all` lacks. */
function absoluteName(
  type: string,
  scope: readonly string[],
  nested: readonly string[],
  all: PackageDefinition,
): string {
  if (type.startsWith('.')) return type;
  const outermost = [...scope, type.replace(/([A-Z]\w*)\..*/, '$1')].join('.');
  if (scope.length === 0 || outermost in all || nested.includes(outermost)) return ['', ...scope, type].join('.');
  return absoluteName(type, scope.slice(0, -1), nested, all);
}

function repairedMessage(
  given: IDescriptorProto,
  parent: readonly string[],
  visible: readonly string[],
  all: PackageDefinition,
): IDescriptorProto {
  const { field = [], nestedType = [], enumType = [] } = withEntryNames(given);
  const scope = [...parent, given.name!];
  const nested = [...visible, ...[...nestedType, ...enumType].map(({ name }) => [...scope, name].join('.'))];
  return {
    ...given,
    field: field.map((one) =>
      one.typeName ? { ...one, typeName: absoluteName(one.typeName, scope, nested, all) } : one,
    ),
    nestedType: nestedType.map((one) => repairedMessage(one, scope, nested, all)),
  };
}

/** Entries of maps are looked for by the name that follows from their field's. */
function withEntryNames(message: IDescriptorProto): IDescriptorProto {
  const entries = new Set((message.nestedType ?? []).filter(isMapEntry).map(({ name }) => name));
  const fieldOf = new Map<string, string>();
  const field = (message.field ?? []).map((one) => {
    if (!entries.has(one.typeName ?? undefined)) return one;
    const typeName = entryName(one.name!);
    fieldOf.set(one.typeName!, typeName);
    return { ...one, typeName };
  });
  const nestedType = (message.nestedType ?? []).map((one) => ({ ...one, name: fieldOf.get(one.name!) ?? one.name }));
  return { ...message, field, nestedType };
}

const isMapEntry = ({ options }: IDescriptorProto): boolean => options?.mapEntry === true;

/** `tagged_addresses` → `TaggedAddressesEntry`, as protoc does it. */
const entryName = (field: string): string =>
  `${field.replace(/(^|_)([a-z0-9])/g, (_, __, letter: string) => letter.toUpperCase())}Entry`;
