// Debian packages, written without Debian's tools: `tribune` with a Node of its own, and `tribune-consul` with links for the
// command `consul`.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../bin/setup.mjs';
import { ar, gzip, tarball } from './archive.mjs';
import { FileTree } from './file-tree.mjs';
import { completionFiles, exampleFiles, manualFile, program, thirdPartyLicences } from './program.mjs';
import { nodeRuntime } from './registry.mjs';

/** Whoever publishes the packages says so as with Debian's own tools. */
const { DEBFULLNAME = 'Tribune maintainers', DEBEMAIL = 'tribune@localhost' } = process.env;
const MAINTAINER = `${DEBFULLNAME} <${DEBEMAIL}>`;
const ARCHITECTURES = { x64: 'amd64', arm64: 'arm64' };
const HOME = 'usr/lib/tribune';
const SCRIPTS = ['postinst', 'prerm', 'postrm'];
const deploy = (path) => join(root, 'deploy', path);

/** The newest version before `1.0.0` is `1.0.0-rc.1` for npm, and `1.0.0~rc.1` for Debian. */
const versionOf = ({ version }) => `${version.replace('-', '~')}-1`;

/** A program of the bundle begins with the Node of this package. */
function withOwnNode(tree) {
  for (const { path, content } of tree.files().filter(({ mode }) => mode === 0o755))
    tree.add(path, content.toString().replace('#!/usr/bin/env node', `#!/${HOME}/node`));
  return tree;
}

export function debianPackage(build, arch) {
  const node = nodeRuntime(arch);
  const tree = new FileTree()
    .include(withOwnNode(program([`linux-${arch}`], { musl: false })), HOME)
    .add(`${HOME}/node`, node.get('bin/node'), 0o755)
    .link('usr/bin/tribune', '../lib/tribune/tribune.js')
    .add('usr/share/man/man1/tribune.1.gz', gzip(manualFile(build)))
    .include(completionFiles('tribune'), 'usr/share')
    .copy(deploy('systemd/tribune.service'), 'usr/lib/systemd/system/tribune.service')
    // `postinst` copies this file once. As a conffile, any change of it would stop upgrades at a question of dpkg.
    .copy(deploy('packages/debian/tribune.hcl'), 'usr/share/tribune/tribune.hcl')
    .directory('etc/tribune.d')
    .copy(deploy('packages/debian/lintian-overrides'), 'usr/share/lintian/overrides/tribune');
  tree.include(exampleFiles(), 'usr/share/doc/tribune/examples');
  const licences = { 'node-licence.gz': node.get('LICENSE'), 'third-party-licences.gz': thirdPartyLicences() };
  for (const [name, text] of Object.entries(licences)) tree.add(`usr/share/doc/tribune/${name}`, gzip(text));
  tree.copy(deploy('packages/debian/README.Debian'), 'usr/share/doc/tribune/README.Debian');
  return pack(tree, build, {
    Package: 'tribune',
    Architecture: ARCHITECTURES[arch],
    Depends: 'adduser, libatomic1, libc6 (>= 2.28), libgcc-s1 | libgcc1, libstdc++6 (>= 8)',
    Description: `service discovery, health checks and configuration in one agent
 Tribune finds services by HTTP and DNS, checks their health, and has a
 key/value store with locks and watches. It is a drop-in replacement for
 Consul: same HTTP API, DNS interface, command line and configuration files.`,
  });
}

export function consulLinks(build) {
  const tree = new FileTree()
    .link('usr/bin/consul', 'tribune')
    .link('usr/share/man/man1/consul.1.gz', 'tribune.1.gz')
    .include(completionFiles('consul'), 'usr/share');
  return pack(tree, build, {
    Package: 'tribune-consul',
    Architecture: 'all',
    // With a version, a rollback of `tribune` would remove the links.
    Depends: 'tribune',
    Conflicts: 'consul',
    Description: `command consul, provided by Tribune
 Scripts that call consul then work with Tribune. This package has only links.
 It cannot be installed beside the real consul package.`,
  });
}

function pack(tree, build, fields) {
  const { epoch } = build;
  addDocuments(tree, build, fields.Package);
  const files = tree.files();
  const bytes = files.reduce((sum, { content }) => sum + content.length, 0);
  const control = new FileTree().add('control', controlFile(build, fields, Math.ceil(bytes / 1024))).add(
    'md5sums',
    files
      .filter(({ type }) => type === 'File')
      .map(({ path, content }) => `${md5(content)}  ${path}\n`)
      .join(''),
  );
  if (fields.Package === 'tribune') for (const name of SCRIPTS) control.copy(deploy(`packages/debian/${name}`), name);
  const members = [
    ['debian-binary', Buffer.from('2.0\n')],
    ['control.tar.gz', tarball(control, epoch, './')],
    ['data.tar.gz', tarball(tree, epoch, './')],
  ];
  return { name: `${fields.Package}_${versionOf(build)}_${fields.Architecture}.deb`, content: ar(members, epoch) };
}

const md5 = (content) => createHash('md5').update(content).digest('hex');

function controlFile(build, { Package, Architecture, Description, ...relations }, size) {
  const fields = {
    Package,
    Version: versionOf(build),
    Architecture,
    Maintainer: MAINTAINER,
    'Installed-Size': size,
    ...relations,
    Section: 'net',
    Priority: 'optional',
    Description,
  };
  return Object.entries(fields)
    .map(([name, value]) => `${name}: ${value}\n`)
    .join('');
}

/** What Debian wants in every package: who may copy it, and what has changed. */
function addDocuments(tree, build, name) {
  const folder = `usr/share/doc/${name}`;
  const date = new Date(build.epoch * 1000).toUTCString().replace('GMT', '+0000');
  const entry = `${name} (${versionOf(build)}) stable; urgency=medium

  * Tribune ${build.version}. The changes are in changelog.gz.

 -- ${MAINTAINER}  ${date}
`;
  tree
    .copy(deploy('packages/debian/copyright'), `${folder}/copyright`)
    .add(`${folder}/changelog.gz`, gzip(readFileSync(join(root, 'CHANGELOG.md'))))
    .add(`${folder}/changelog.Debian.gz`, gzip(entry));
}
