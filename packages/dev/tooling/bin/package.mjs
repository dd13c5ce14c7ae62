#!/usr/bin/env node
// `npm run package`: makes the single executables, archives, and npm, Debian and RPM packages in dist/packages, for x64 and arm64, with
// their checksums and an SBOM. Words choose some of them: `npm run package -- deb x64`. The same commit always gives the same files,
// except for V8's code cache in the executables and RPMs.
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildInfo } from '../bundle/build-info.mjs';
import { root, setUp } from './setup.mjs';

const folder = join(root, 'dist', 'packages');
/** Packages for applications. */
const LIBRARIES = ['client', 'nestjs'];

/** What can be made, by the words that choose it. */
async function makers(build) {
  // Imported here, because they need the installed packages.
  const [{ npmPackage }, { libraryPackage }, { consulLinks, debianPackage }, { portableArchive }] = await Promise.all([
    import('../package/npm-package.mjs'),
    import('../package/library-package.mjs'),
    import('../package/debian-package.mjs'),
    import('../package/portable-archive.mjs'),
  ]);
  const { executable } = await import('../executable/executable.mjs');
  const { consulRpm, rpmPackage } = await import('../package/rpm-package.mjs');
  const { windowsArchive } = await import('../package/windows-archive.mjs');
  return [
    { words: ['npm'], make: () => npmPackage(build) },
    ...LIBRARIES.map((name) => ({ words: [name], make: () => libraryPackage(name, build) })),
    { words: ['deb', 'consul'], make: () => consulLinks(build) },
    ...ARCHITECTURES.flatMap((arch) => [
      { words: ['deb', arch], make: () => debianPackage(build, arch) },
      { words: ['archive', arch], make: () => portableArchive(build, arch) },
      { words: ['executable', arch], needsLinux: true, make: () => executable(build, arch) },
      { words: ['rpm', arch], needsLinux: true, make: () => rpmPackage(build, arch) },
    ]),
    { words: ['rpm', 'consul'], make: () => consulRpm(build) },
    { words: ['windows'], needsLinux: true, make: () => windowsArchive(build) },
  ];
}

const ARCHITECTURES = ['x64', 'arm64'];

/** Beside a kind that exists for each architecture, an architecture narrows that kind. Otherwise it stands for all of its packages. */
function isChosen(one, all, words) {
  const hasArchitecture = (maker) => maker.words.some((word) => ARCHITECTURES.includes(word));
  const isNamed = (maker) => maker.words.every((word) => words.includes(word));
  const isNarrowed = all.some((maker) => hasArchitecture(maker) && isNamed(maker));
  return isNarrowed ? isNamed(one) : one.words.some((word) => words.includes(word));
}

function chosen(all, words) {
  const known = new Set(all.flatMap((one) => one.words));
  const unknown = words.filter((word) => !known.has(word));
  if (unknown.length === 0) return all.filter((one) => words.length === 0 || isChosen(one, all, words));
  console.error(`There is no package ${unknown.join(', ')}; the words are ${[...known].join(', ')}.`);
  process.exit(1);
}

/** Other files of this version stay, so that packages can be made one after the other. */
function removeOtherVersions({ version }) {
  const own = new RegExp(`[-_]${version.replaceAll('.', '\\.').replaceAll('-', '[-~]')}[-._]`);
  for (const name of readdirSync(folder).filter((one) => !own.test(one)))
    rmSync(join(folder, name), { recursive: true });
}

const checksumLine = (name) =>
  `${createHash('sha256')
    .update(readFileSync(join(folder, name)))
    .digest('hex')}  ${name}\n`;

function writeAll(wanted, build) {
  mkdirSync(folder, { recursive: true });
  removeOtherVersions(build);
  for (const { words, needsLinux, make } of wanted) {
    if (needsLinux && process.platform !== 'linux') {
      console.error(`Skipped ${words.join(' ')}: it can be made only on Linux.`);
      continue;
    }
    const { name, content, mode } = make();
    // An earlier file may be running, and could then not be overwritten.
    rmSync(join(folder, name), { force: true });
    writeFileSync(join(folder, name), content, { mode });
    console.log(`dist/packages/${name} (${(content.length / 2 ** 20).toFixed(1)} MiB)`);
  }
  writeFileSync(join(folder, 'SHA256SUMS'), readdirSync(folder).sort().map(checksumLine).join(''));
}

setUp();
try {
  const build = buildInfo();
  const { sbom } = await import('../package/sbom.mjs');
  writeAll([...chosen(await makers(build), process.argv.slice(2)), { make: () => sbom(build) }], build);
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
