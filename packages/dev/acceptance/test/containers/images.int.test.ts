import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '@tribune/testkit';
import { run } from '../../src/client-program';
import { ENGINE, engine, IMAGES } from '../../src/containers/engine';

const OWN_BYTES_MAX = 80 << 20;

interface Image {
  readonly Size: number;
  readonly Config: { readonly User: string; readonly Labels: Record<string, string>; readonly Healthcheck: unknown };
  readonly RootFS: { readonly Layers: readonly string[] };
}

async function inspect(name: string): Promise<Image> {
  return (JSON.parse(await engine('image', 'inspect', name)) as Image[])[0]!;
}

describe.each(IMAGES)('the image of %s', (name) => {
  it('does not run as root, has a health check, and labels with its version and source', async () => {
    const { Config } = await inspect(`tribune/${name}`);
    expect(Config.User).toBe('1000:1000');
    expect(Config.Healthcheck).toBeDefined();
    expect(Config.Labels).toMatchObject({
      'org.opencontainers.image.title': `tribune/${name}`,
      'org.opencontainers.image.version': expect.stringMatching(/^\d+\.\d+\.\d+/),
      'org.opencontainers.image.revision': expect.stringMatching(/^[0-9a-f]{8}/),
      'org.opencontainers.image.created': expect.stringMatching(/^\d{4}-\d\d-\d\dT/),
    });
  });
});

it('the images share their layers, and add little to the base image', async () => {
  const images = await Promise.all(IMAGES.map((name) => inspect(`tribune/${name}`)));
  const [agent, ...services] = images.map(({ RootFS }) => RootFS.Layers);
  for (const layers of services) expect(agent!.slice(0, layers.length)).toEqual(layers);
  const base = await inspect('node:26-bookworm-slim');
  for (const { Size } of images) expect(Size - base.Size).toBeLessThan(OWN_BYTES_MAX);
});

describe('a checkout on a Mac with a umask of 077', () => {
  const IMAGE = 'tribune-test/from-mac';
  /** npm installs a few more files beside a native module, which nothing loads. */
  const CODE = '.*\\.node\\|/usr/l[a-z]*/[a-z]*/[^/]*';
  const checkout = mkdtempSync(join(tmpdir(), 'tribune-mac-'));
  const buildImage = `tools.buildImage('${ENGINE}', '.', 'agent', ['${IMAGE}'])`;

  function withTools(script: string): Promise<string> {
    const tools = JSON.stringify(pathToFileURL(join(ROOT, 'packages/dev/tooling/containers/images.mjs')));
    const module = `import * as tools from ${tools}; process.umask(0o077); ${script}`;
    return run(process.execPath, ['--input-type=module', '--eval', module], { cwd: checkout });
  }

  /** Lists the code that Tribune adds to an image, if the image's user can read it. */
  async function filesOf(image: string): Promise<readonly string[]> {
    const find = ['find', '/usr/lib/tribune', '/usr/local/bin', '-readable', '-regex', CODE];
    return (await engine('run', '--rm', '--network=none', image, ...find)).split('\n').sort();
  }

  beforeAll(async () => {
    const filter = (path: string): boolean => !/dist\/packages$|(extract\/prebuilds|build\/koffi)\/./.test(path);
    for (const path of ['dist', 'deploy/Dockerfile', 'deploy/docker', 'packages/dev/tooling/bundle', '.dockerignore'])
      cpSync(join(ROOT, path), join(checkout, path), { recursive: true, filter });
    for (const path of ['msgpackr-extract/prebuilds/darwin-arm64', 'koffi/build/koffi/darwin_arm64'])
      mkdirSync(join(checkout, 'dist/native', path));
    await run('chmod', ['-R', 'go=', checkout]);
  });
  afterAll(() => rmSync(checkout, { recursive: true }));

  it('builds either an image with the same code as on Linux, or none', async () => {
    await expect(withTools(buildImage)).rejects.toThrow('Command failed');
    await withTools(`tools.addLinuxModules('.'); ${buildImage}`);
    const files = await filesOf(IMAGE);
    expect(files).toEqual(await filesOf('tribune/agent'));
    expect(files.join('\n')).toMatch(/koffi\.node\n[^]*msgpackr-extract.*glibc\.node\n[^]*healthcheck\.js/);
    expect((await inspect(IMAGE)).Config.Healthcheck).toBeDefined();
    expect(await engine('run', '--rm', '--network=none', IMAGE, 'version')).toContain('Tribune');
  });
});
