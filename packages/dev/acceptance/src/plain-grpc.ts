import { join } from 'node:path';
import {
  Client as GrpcClient,
  credentials,
  loadPackageDefinition,
  Metadata,
  type Client,
  type GrpcObject,
  type ServiceClientConstructor,
} from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import { ROOT } from '@tribune/testkit';

const packages = new Map<string, GrpcObject>();

function packageOf(file: string): GrpcObject {
  const options = { includeDirs: [join(ROOT, 'proto')], longs: String, enums: String };
  if (!packages.has(file)) packages.set(file, loadPackageDefinition(loadSync(join(ROOT, 'proto', file), options)));
  return packages.get(file)!;
}

/** A gRPC client as applications write it: @grpc/grpc-js and the files in proto/, without Tribune's code. */
export function plainClient(
  file: string,
  service: string,
  port: number,
  host = '127.0.0.1',
): Client & Record<string, Function> {
  const scope = service.split('.').reduce<GrpcObject>((inner, part) => inner[part] as GrpcObject, packageOf(file));
  const Constructor = scope as unknown as ServiceClientConstructor;
  return new Constructor(`${host}:${port}`, credentials.createInsecure()) as unknown as Client &
    Record<string, Function>;
}

export function call<T>(
  client: Client & Record<string, Function>,
  method: string,
  request: object,
  metadata = new Metadata(),
): Promise<T> {
  return new Promise((resolve, reject) =>
    client[method]!(request, metadata, (error: Error | null, answer: T) => (error ? reject(error) : resolve(answer))),
  );
}

const SERVICE_NAME = /[a-z][\w.]*\.[A-Z]\w*/g;

/** The names of the services that a server describes by reflection, as `grpcurl list` prints them. */
export function servicesAt(port: number): Promise<readonly string[]> {
  const client = new GrpcClient(`127.0.0.1:${port}`, credentials.createInsecure());
  const same = (bytes: Buffer): Buffer => bytes;
  const path = '/grpc.reflection.v1.ServerReflection/ServerReflectionInfo';
  const stream = client.makeBidiStreamRequest(path, same, same);
  return new Promise<readonly string[]>((resolve, reject) => {
    stream.on('data', (answer: Buffer) => resolve(answer.toString('latin1').match(SERVICE_NAME) ?? []));
    stream.on('error', reject);
    // `list_services: ""`
    stream.write(Buffer.of(0x3a, 0));
  }).finally(() => (stream.end(), client.close()));
}
