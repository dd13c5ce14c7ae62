// RPM packages: `tribune` with the single executable, and `tribune-consul` with links for the command `consul`.
import { constants, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { root } from '../bin/setup.mjs';
import { executable } from '../executable/executable.mjs';
import { gzip } from './archive.mjs';
import { FileTree } from './file-tree.mjs';
import { completionFiles, exampleFiles, manualFile, thirdPartyLicences } from './program.mjs';
import { nodeRuntime } from './registry.mjs';
import { digest, numbers, rpmFile, shorts, text, texts, translated } from './rpm-format.mjs';

const ARCHITECTURES = { x64: 'x86_64', arm64: 'aarch64' };
const RELEASE = '1';
const [LESS, EQUAL, BEFORE_INSTALL, RPMLIB] = [2, 8, 1 << 9, 1 << 24];
const [CONFIG, NO_REPLACE] = [1, 16];
/** For each script, these are the tags of its text and of its interpreter. */
const SCRIPTS = { pre: [1023, 1085], post: [1024, 1086], preun: [1025, 1087], postun: [1026, 1088] };
const FORMAT_FEATURES = [
  ['rpmlib(CompressedFileNames)', '3.0.4-1'],
  ['rpmlib(FileDigests)', '4.6.0-1'],
  ['rpmlib(PayloadFilesHavePrefix)', '4.0-1'],
  ['rpmlib(TildeInVersions)', '4.10.0-1'],
].map(([name, version]) => [name, RPMLIB | LESS | EQUAL, version]);
/** The configuration can hold keys, so only the agent's group reads it. */
const PERMISSIONS = {
  '/etc/tribune.d': { mode: constants.S_IFDIR | 0o2750, group: 'tribune' },
  '/etc/tribune.d/tribune.hcl': { mode: constants.S_IFREG | 0o640, group: 'tribune', flags: CONFIG | NO_REPLACE },
  '/var/lib/tribune': { mode: constants.S_IFDIR | 0o750, user: 'tribune', group: 'tribune' },
};

const deploy = (path) => join(root, 'deploy', path);
/** A tilde sorts `1.0.0~rc.1` before `1.0.0`. */
const versionOf = ({ version }) => version.replaceAll('-', '~');

export function rpmPackage(build, arch) {
  const tree = new FileTree()
    .add('usr/bin/tribune', executable(build, arch).content, 0o755)
    .add('usr/share/man/man1/tribune.1.gz', gzip(manualFile(build)))
    .include(completionFiles('tribune', 'site-functions'), 'usr/share')
    .copy(deploy('systemd/tribune.service'), 'usr/lib/systemd/system/tribune.service')
    .copy(deploy('packages/debian/tribune.hcl'), 'etc/tribune.d/tribune.hcl')
    .copy(join(root, 'CHANGELOG.md'), 'usr/share/doc/tribune/CHANGELOG.md')
    .copy(join(root, 'LICENSE'), 'usr/share/licenses/tribune/LICENSE')
    .add('usr/share/licenses/tribune/node', nodeRuntime(arch).get('LICENSE'))
    .add('usr/share/licenses/tribune/third-party', thirdPartyLicences());
  tree.include(exampleFiles(), 'usr/share/doc/tribune/examples');
  const scripts = Object.entries(SCRIPTS).flatMap(([name, [script, interpreter]]) => [
    [script, text(readFileSync(deploy(`packages/rpm/${name}`), 'utf8'))],
    [interpreter, text('/bin/sh')],
  ]);
  return pack(build, {
    name: 'tribune',
    arch: ARCHITECTURES[arch],
    summary: 'Service discovery, health checks and configuration in one agent',
    description: `Tribune finds services by HTTP and DNS, checks their health, and has a
key/value store with locks and watches. It is a drop-in replacement for
Consul: same HTTP API, DNS interface, command line and configuration files.`,
    files: filesOf(tree, [...tree.folders().filter((path) => path.includes('/tribune')), 'var/lib/tribune']),
    requires: [
      ['/bin/sh', BEFORE_INSTALL, ''],
      ['/usr/sbin/useradd', BEFORE_INSTALL, ''],
      ['libc.so.6(GLIBC_2.28)(64bit)', 0, ''],
      ['libatomic.so.1()(64bit)', 0, ''],
      ['libstdc++.so.6()(64bit)', 0, ''],
    ],
    tags: Object.fromEntries(scripts),
  });
}

export function consulRpm(build) {
  const tree = new FileTree()
    .link('usr/bin/consul', 'tribune')
    .link('usr/share/man/man1/consul.1.gz', 'tribune.1.gz')
    .include(completionFiles('consul', 'site-functions'), 'usr/share');
  return pack(build, {
    name: 'tribune-consul',
    arch: 'noarch',
    summary: 'Command consul, provided by Tribune',
    description: 'Scripts that call consul then work with Tribune. This package has only links.',
    files: filesOf(tree, []),
    // A version would block a rollback of `tribune`.
    requires: [['tribune', 0, '']],
    // CONFLICTFLAGS, CONFLICTNAME and CONFLICTVERSION
    tags: { 1053: numbers([0]), 1054: texts(['consul']), 1055: texts(['']) },
  });
}

/** A package lists only the directories that it owns. */
function filesOf(tree, directories) {
  const entries = [
    ...directories.map((path) => ({ path, mode: constants.S_IFDIR | 0o755, content: Buffer.alloc(0) })),
    ...tree
      .files()
      .map(({ path, mode, content, linkpath }) =>
        linkpath
          ? { path, mode: constants.S_IFLNK | mode, content: Buffer.from(linkpath), linkpath }
          : { path, mode: constants.S_IFREG | mode, content, sha256: digest('sha256', content) },
      ),
  ];
  const defaults = { user: 'root', group: 'root', flags: 0, linkpath: '', sha256: '' };
  return entries
    .map((entry) => ({ ...defaults, ...entry, path: `/${entry.path}`, ...PERMISSIONS[`/${entry.path}`] }))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

function fileTags(files, epoch) {
  const column = (name) => files.map((file) => file[name]);
  const same = (value) => files.map(() => value);
  const parents = files.map(({ path }) => `${posix.dirname(path)}/`);
  const directories = [...new Set(parents)];
  return {
    1009: numbers([files.reduce((sum, { content }) => sum + content.length, 0)]), // SIZE
    1028: numbers(files.map(({ content }) => content.length)), // FILESIZES
    1030: shorts(column('mode')), // FILEMODES
    1033: shorts(same(0)), // FILERDEVS
    1034: numbers(same(epoch)), // FILEMTIMES
    1035: texts(column('sha256')), // FILEDIGESTS
    1036: texts(column('linkpath')), // FILELINKTOS
    1037: numbers(column('flags')), // FILEFLAGS
    1039: texts(column('user')), // FILEUSERNAME
    1040: texts(column('group')), // FILEGROUPNAME
    1045: numbers(same(-1)), // FILEVERIFYFLAGS
    1095: numbers(same(1)), // FILEDEVICES
    1096: numbers(files.map((_, i) => i + 1)), // FILEINODES
    1097: texts(same('')), // FILELANGS
    1116: numbers(parents.map((parent) => directories.indexOf(parent))), // DIRINDEXES
    1117: texts(files.map(({ path }) => posix.basename(path))), // BASENAMES
    1118: texts(directories), // DIRNAMES
    5011: numbers([8]), // FILEDIGESTALGO: SHA-256
  };
}

function pack(build, { name, arch, summary, description, files, requires, tags }) {
  const version = `${versionOf(build)}-${RELEASE}`;
  const needs = [...requires, ...FORMAT_FEATURES];
  const all = {
    ...tags,
    ...fileTags(files, build.epoch),
    1000: text(name), // NAME
    1001: text(versionOf(build)), // VERSION
    1002: text(RELEASE), // RELEASE
    1004: translated(summary), // SUMMARY
    1005: translated(description), // DESCRIPTION
    1006: numbers([build.epoch]), // BUILDTIME
    1007: text('localhost'), // BUILDHOST
    1014: text('Apache-2.0'), // LICENSE
    1016: translated('Unspecified'), // GROUP
    1021: text('linux'), // OS
    1022: text(arch), // ARCH
    1044: text(`tribune-${version}.src.rpm`), // SOURCERPM: without it, rpm takes the file for a source package.
    1047: texts([name]), // PROVIDENAME
    1048: numbers(needs.map(([, flags]) => flags)), // REQUIREFLAGS
    1049: texts(needs.map(([needed]) => needed)), // REQUIRENAME
    1050: texts(needs.map(([, , least]) => least)), // REQUIREVERSION
    1112: numbers([EQUAL]), // PROVIDEFLAGS
    1113: texts([version]), // PROVIDEVERSION
  };
  return { name: `${name}-${version}.${arch}.rpm`, content: rpmFile(`${name}-${version}`, all, files, build.epoch) };
}
