// The code that protobufjs generates for each message when a process first uses it, generated once for the bundle.
const { readdirSync } = require('node:fs');
const { createRequire } = require('node:module');
const { join } = require('node:path');

/**
 * `index` replaces `protocol/src/grpc/service-methods.ts`: `methodsOf` for all services below `folder`. The messages of each service are one of
 * `files`, which is loaded when the first is sent or received, so that the hundreds that an agent never uses cost it nothing.
 */
exports.messageCode = function messageCode(folder, importer, fileOf) {
  const protobuf = createRequire(importer)('protobufjs');
  const names = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith('.proto'));
  // Files that import others also have their services and messages.
  const found = names.flatMap((name) => servicesIn(protobuf, folder, name));
  const services = [...new Map(found.map((service) => [service.fullName.slice(1), service]))];
  const index = `const protobuf = require('protobufjs/minimal');
const services = {${services.map(([name, service]) => codeOfService(name, service, fileOf(name))).join(',\n')}};
exports.methodsOf = (service) => {
  const [load, methods] = services[service];
  let types;
  const typeOf = (name) => (types ??= load()(protobuf))[name]();
  return methods.map(([name, requestStream, responseStream, request, response]) => ({
    name, requestStream, responseStream,
    get request() { return typeOf(request); },
    get response() { return typeOf(response); },
  }));
};`;
  return { index, files: services.map(([name, service]) => [fileOf(name), codeOfMessages(protobuf, service)]) };
};

function servicesIn(protobuf, folder, name) {
  const root = new protobuf.Root();
  root.resolvePath = (_, target) => (target.startsWith(folder) ? target : join(folder, target));
  const all = ({ nestedArray = [] }) =>
    nestedArray.flatMap((one) => (one instanceof protobuf.Service ? one : all(one)));
  return all(root.loadSync(name).resolveAll());
}

function codeOfService(name, service, file) {
  const methods = service.methodsArray.map((method) => [
    ...[method.name, method.requestStream ?? false, method.responseStream ?? false],
    ...[method.resolvedRequestType.fullName, method.resolvedResponseType.fullName],
  ]);
  return `'${name}': [() => require('./${file}'), ${JSON.stringify(methods)}]`;
}

/** Each message has a function that makes its type at its first use. */
function codeOfMessages(protobuf, service) {
  const types = typesOf(service);
  const names = [...types.keys()];
  const nameOf = ({ fullName }) => `type${names.indexOf(fullName)}`;
  const declarations = [...types.values()].map(
    (type) => `let made${nameOf(type)};
const ${nameOf(type)} = () => (made${nameOf(type)} ??= ${codeOfType(protobuf, type, nameOf)});`,
  );
  return `module.exports = ({ Reader, Writer, util }) => {
${LONG_TEXT}
${declarations.join('\n')}
return {${[...types.values()].map((type) => `'${type.fullName}': ${nameOf(type)}`)}};
};`;
}

/** By their full names: the messages and enumerations of all methods, and those of their fields. */
function typesOf(service) {
  const found = new Map();
  const add = (type) => {
    if (!type || found.has(type.fullName)) return;
    found.set(type.fullName, type);
    for (const field of type.fieldsArray ?? []) add(field.resolve().resolvedType);
  };
  for (const method of service.methodsArray) {
    add(method.resolvedRequestType);
    add(method.resolvedResponseType);
  }
  return found;
}

/** The generated functions find the types of their fields in `types`, by the position of the field, and their constructor in `C`. */
function codeOfType({ Enum, Type, encoder, decoder, converter }, type, nameOf) {
  if (type instanceof Enum) return `({ values: ${JSON.stringify(type.valuesById)} })`;
  // Defaults are sent, as `sendingDefaults` in the replaced module explains.
  for (const field of type.fieldsArray)
    Object.defineProperty(field, 'hasPresence', { value: !field.repeated && !field.map });
  const functions = {
    ctor: Type.generateConstructor(type),
    encode: encoder(type),
    decode: decoder(type),
    fromObject: converter.fromObject(type),
    toObject: withQuickLongs(converter.toObject(type).toString()),
  };
  const withTypes = (code) =>
    code
      .replace(/\b(new|instanceof) C\b/g, '$1 this.ctor')
      .replace(/\bnew (types\[\d+\])/g, 'new ($1)')
      .replace(/\btypes\[(\d+)\]/g, (_, i) => `${nameOf(type.fieldsArray[i].resolvedType)}()`);
  return `({${Object.entries(functions)
    .map(([name, code]) => `${name}: ${withTypes(code.toString())}`)
    .join(',\n')}})`;
}

/** A `Long` makes its text by long division, also for the default 0. Nearly all fit a number. */
const LONG_TEXT = `const longText = (long) =>
  long.high >>> 21 === 0 ? String(long.high * 2 ** 32 + (long.low >>> 0)) : util.Long.prototype.toString.call(long);`;

const withQuickLongs = (code) =>
  code
    .replaceAll('util.Long.prototype.toString.call(', 'longText(')
    .replace(/if\(util\.Long\)(?=\{\s*var n=new util\.Long\(0,0,)/g, 'if(o.longs!==String&&util.Long)');
