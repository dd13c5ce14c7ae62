// An archive that runs from any folder of a Linux machine: it has a Node of its own.
import { join } from 'node:path';
import { root } from '../bin/setup.mjs';
import { tarball } from './archive.mjs';
import { FileTree } from './file-tree.mjs';
import { completionFiles, exampleFiles, manualFile, program, thirdPartyLicences } from './program.mjs';
import { nodeRuntime } from './registry.mjs';

export function portableArchive(build, arch) {
  const node = nodeRuntime(arch);
  const name = `tribune-${build.version}-linux-${arch}`;
  const tree = new FileTree()
    .include(program([`linux-${arch}`], { musl: false }), 'lib')
    .add('lib/node', node.get('bin/node'), 0o755)
    .copy(join(root, 'deploy/packages/archive/tribune'), 'bin/tribune')
    .add('share/man/man1/tribune.1', manualFile(build))
    .include(completionFiles('tribune'), 'share')
    .copy(join(root, 'deploy/packages/README.md'), 'README.md')
    .copy(join(root, 'CHANGELOG.md'), 'CHANGELOG.md')
    .copy(join(root, 'LICENSE'), 'LICENSE')
    .add('licences/node', node.get('LICENSE'))
    .add('licences/third-party', thirdPartyLicences())
    .include(exampleFiles(), 'examples');
  return { name: `${name}.tar.gz`, content: tarball(tree, build.epoch, `${name}/`) };
}
