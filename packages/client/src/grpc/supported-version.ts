import { createRequire } from 'node:module';

/** The resolver uses interfaces that `@grpc/grpc-js` has since this minor version of 1. The package's `peerDependencies` say the same. */
const MINOR_MIN = 14;

/** Throws if calls would fail later, in ways that name nothing of this. */
export function checkGrpcVersion(version = installedVersion()): void {
  if (version === undefined) return;
  const [major, minor = 0] = version.split('.').map(Number);
  if (major === 1 && minor >= MINOR_MIN) return;
  throw new Error(`tribune:///NAME needs @grpc/grpc-js ^1.${MINOR_MIN}.0, and ${version} is installed`);
}

/** Undefined in a bundle. */
function installedVersion(): string | undefined {
  try {
    const { version } = createRequire(__filename)('@grpc/grpc-js/package.json') as { readonly version: string };
    return version;
  } catch {
    return undefined;
  }
}
