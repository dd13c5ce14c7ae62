#!/usr/bin/env node
// Writes Envoy's protobuf definitions (src/codec/definitions.json) from its public API, which is published as a module for Go. Needs Go,
// and some minutes. With `.proto` files, an agent would need 5 MB more and two seconds to read them.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import descriptor from 'protobufjs/ext/descriptor/index.js';

/** The newest version of Envoy that is supported. */
const VERSION = 'v1.40.0';
const MODULE = 'github.com/envoyproxy/go-control-plane/envoy';

/** What Envoy is sent. All below `envoy.extensions` can stand in the `Any` fields of it. */
const WANTED = [
  'envoy.service.discovery.v3.DeltaDiscoveryRequest',
  'envoy.service.discovery.v3.DeltaDiscoveryResponse',
  'envoy.config.cluster.v3.Cluster',
  'envoy.config.endpoint.v3.ClusterLoadAssignment',
  'envoy.config.listener.v3.Listener',
  'envoy.config.route.v3.RouteConfiguration',
];
const ANY = 'google.protobuf.Any';
const EXTENSIONS = 'envoy.extensions.';
const FILES =
  /^(?:config\/(?:cluster|endpoint|listener|route)\/v3|service\/discovery\/v3|extensions\/.*\/v3)\/[^/]*\.pb\.go$/;

/** A program that prints the descriptors of these packages, and of all that they need. */
const printer = (packages) => `package main
import (
	"os"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
${packages.map((name) => `\t_ "${MODULE}/${name}"`).join('\n')}
)
func main() {
	set := &descriptorpb.FileDescriptorSet{}
	protoregistry.GlobalFiles.RangeFiles(func(file protoreflect.FileDescriptor) bool {
		set.File = append(set.File, protodesc.ToFileDescriptorProto(file))
		return true
	})
	bytes, err := proto.Marshal(set)
	if err != nil {
		panic(err)
	}
	os.Stdout.Write(bytes)
}
`;

function descriptors() {
  const folder = mkdtempSync(join(tmpdir(), 'envoy-'));
  const go = (...args) =>
    execFileSync('go', args, { cwd: folder, maxBuffer: 1e8, stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    writeFileSync(join(folder, 'go.mod'), 'module definitions\n');
    go('get', `${MODULE}@${VERSION}`);
    const source = go('list', '-m', '-f', '{{.Dir}}', MODULE).toString().trim();
    const files = readdirSync(source, { recursive: true }).filter((name) => FILES.test(name));
    writeFileSync(join(folder, 'main.go'), printer([...new Set(files.map(dirname))].sort()));
    go('mod', 'tidy');
    return go('run', '.');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const SCALAR = /^TYPE_/;

class Definitions {
  messages = new Map();
  enums = new Map();
  needed = new Set();

  constructor(bytes) {
    const { FileDescriptorSet } = descriptor;
    const { file } = FileDescriptorSet.toObject(FileDescriptorSet.decode(bytes), { enums: String });
    for (const one of file) this.collect(one.package, one.messageType, one.enumType);
  }

  collect(prefix, messages = [], enums = []) {
    for (const one of enums) this.enums.set(`${prefix}.${one.name}`, one);
    for (const one of messages) {
      const name = `${prefix}.${one.name}`;
      this.messages.set(name, one);
      this.collect(name, one.nestedType, one.enumType);
    }
  }

  /** Adds everything below, and the types of all fields. */
  add(name) {
    if (this.needed.has(name)) return;
    this.needed.add(name);
    const { nestedType = [], enumType = [], field = [] } = this.messages.get(name) ?? {};
    for (const inner of [...nestedType, ...enumType]) this.add(`${name}.${inner.name}`);
    for (const { typeName } of field) if (typeName) this.add(typeName.slice(1));
  }

  /** `name 1 string,tags 2 *string,meta 3 string>google.protobuf.Value`: a number and a type, `*` for lists, the keys of a map before `>`. */
  fieldsOf({ field = [] }, owner) {
    return field
      .map((one) => {
        const { options, field: entry } = this.messages.get(one.typeName?.slice(1)) ?? {};
        const list = one.label === 'LABEL_REPEATED' ? '*' : '';
        const type = options?.mapEntry ? entry.map(typeOf).join('>') : list + typeOf(one);
        // `protobufjs` finds what is inside of `Any` by the original name.
        return `${owner === ANY ? one.name : one.jsonName} ${one.number} ${type}`;
      })
      .join();
  }

  toString() {
    for (const name of WANTED) this.add(name);
    for (const name of [...this.messages.keys(), ...this.enums.keys()]) if (name.startsWith(EXTENSIONS)) this.add(name);
    const named = (all, textOf) =>
      Object.fromEntries(
        [...this.needed].sort().flatMap((name) => (all.has(name) ? [[name, textOf(all.get(name), name)]] : [])),
      );
    const types = new Map([...this.messages].filter(([, { options }]) => !options?.mapEntry));
    const messages = named(types, (one, name) => this.fieldsOf(one, name));
    const enums = named(this.enums, ({ value }) => value.map(({ name, number = 0 }) => `${name} ${number}`).join());
    return `${JSON.stringify({ messages, enums }, undefined, 1)}\n`;
  }
}

const typeOf = ({ typeName, type }) => typeName?.slice(1) ?? type.replace(SCALAR, '').toLowerCase();

const bytes = process.argv[2] ? readFileSync(process.argv[2]) : descriptors();
writeFileSync(join(import.meta.dirname, '../src/codec/definitions.json'), String(new Definitions(bytes)));
