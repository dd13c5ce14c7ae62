import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '@tribune/testkit';
import { debianProgram, run } from './client-program';

const EXAMPLES = join(ROOT, 'deploy/examples');
const BUILT = join(ROOT, '.tribune/clients/examples');

/** Replaces a text in one of the gateway's source files. */
export type SourceChange = readonly [file: string, from: string, to: string];

/** Builds the DNS gateway of `deploy/examples`, and returns the path of the program. */
export async function exampleGateway(change?: SourceChange): Promise<string> {
  const environment = { ...(await debianProgram('protoc', 'protobuf-compiler')), CGO_ENABLED: '0' };
  const surroundings = { cwd: EXAMPLES, environment };
  const program = join(BUILT, change ? 'changed-dns-gateway' : 'dns-gateway');
  await run('go', ['generate'], surroundings);
  await run(
    'go',
    ['build', ...(change ? [`-overlay=${overlayOf(change)}`] : []), '-o', program, './dns-gateway'],
    surroundings,
  );
  return program;
}

/** Returns the path of a file that makes Go read a changed copy instead of the source. */
function overlayOf([file, from, to]: SourceChange): string {
  const [source, copy, overlay] = [join(EXAMPLES, 'dns-gateway', file), join(BUILT, file), join(BUILT, 'overlay.json')];
  const text = readFileSync(source, 'utf8');
  if (!text.includes(from)) throw new Error(`${file} does not contain ${from}`);
  mkdirSync(BUILT, { recursive: true });
  writeFileSync(copy, text.replace(from, to));
  writeFileSync(overlay, JSON.stringify({ Replace: { [source]: copy } }));
  return overlay;
}
