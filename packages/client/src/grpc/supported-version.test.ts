import { devDependencies, peerDependencies } from '../../package.json';
import { checkGrpcVersion } from './supported-version';

const NAME = '@grpc/grpc-js';

test('the installed version of grpc-js is supported, and so is each that npm may install', () => {
  expect(() => checkGrpcVersion()).not.toThrow();
  expect(() => checkGrpcVersion(devDependencies[NAME])).not.toThrow();
  expect(peerDependencies[NAME]).toBe('^1.14.0');
  for (const version of ['1.14.0', '1.15.2', '1.100.0']) expect(() => checkGrpcVersion(version)).not.toThrow();
});

test.each(['1.13.4', '2.0.0'])('%s is refused by name', (version) => {
  expect(() => checkGrpcVersion(version)).toThrow(`needs @grpc/grpc-js ^1.14.0, and ${version} is installed`);
});
