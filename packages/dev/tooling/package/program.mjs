// What the packages have in common: the program, licences, the man page and completion.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { root } from '../bin/setup.mjs';
import { FileTree } from './file-tree.mjs';
import { compiledFiles } from './registry.mjs';

const dist = join(root, 'dist');
const LEVEL = 'native/classic-level/prebuilds';

/** The code cache fits one version of Node on one kind of processor: an agent writes it where it runs. */
const LEFT_OUT = /^(packages|native\/(classic-level|msgpackr-extract)|native\/koffi\/build)\/|\.(map|code-cache)$/;

/** The bundle and its compiled parts for some platforms, such as `linux-x64`; with `musl` also for Alpine Linux. */
export function program(platforms, { musl }) {
  const tree = new FileTree().copy(dist, '', (path) => !LEFT_OUT.test(path));
  const isWanted = (path) => musl || !path.includes('musl');
  for (const folder of readdirSync(join(dist, LEVEL)).filter((name) => platforms.some((one) => covers(name, one))))
    tree.copy(join(dist, LEVEL, folder), `${LEVEL}/${folder}`, isWanted);
  for (const platform of platforms.filter((name) => !name.startsWith('darwin-')))
    tree.include(optionalModules(platform, isWanted), '');
  return tree;
}

/**
 * Returns the native modules that npm installs only for the machine's own platform, at their paths in the bundle.
 *
 * @param {string} platform
 * @param {(path: string) => boolean} [isWanted]
 * @returns {FileTree}
 */
export function optionalModules(platform, isWanted = () => true) {
  const tree = new FileTree();
  const folders = {
    [`native/msgpackr-extract/prebuilds/${platform}`]: `@msgpackr-extract/msgpackr-extract-${platform}`,
    'native/koffi/build/koffi': `@koromix/koffi-${platform}`,
  };
  for (const [folder, name] of Object.entries(folders))
    for (const [path, content] of compiledFiles(name)) if (isWanted(path)) tree.add(`${folder}/${path}`, content);
  return tree;
}

/** `darwin-x64+arm64` has binaries for two platforms. */
function covers(folder, platform) {
  const [system, processors] = folder.split('-');
  return processors.split('+').some((processor) => `${system}-${processor}` === platform);
}

/** Returns the directories of the npm packages in the bundle. */
export function bundledPackages() {
  const names = readdirSync(dist).filter((name) => name.endsWith('.js.map'));
  const maps = names.map((name) => JSON.parse(readFileSync(join(dist, name), 'utf8')));
  const sources = maps.flatMap((map) => map.sources);
  const folders = new Set(sources.flatMap((path) => /^.*\/node_modules\/(@[^/]+\/)?[^/]+(?=\/)/.exec(path)?.[0] ?? []));
  // koffi is copied, so no source map names it.
  const koffi = join(dist, 'native/koffi');
  return [...Array.from(folders, (folder) => join(dist, folder)), koffi].filter((folder) =>
    existsSync(join(folder, 'package.json')),
  );
}

/** The licences of the npm packages in the bundle, which have to go with it. */
export const thirdPartyLicences = () => bundledPackages().map(licenceOf).sort().join('\n');

function licenceOf(folder) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|notice|copying)/i.test(file));
  const texts = files.sort().map((file) => readFileSync(join(folder, file), 'utf8').trim());
  return [`${name} ${version} (${license})`, ...texts, ''].join('\n\n');
}

/** The files of `deploy/` that the manual copies to a machine. */
export const exampleFiles = () =>
  ['server', 'client', 'services', 'systemd', 'tls', 'monitoring'].reduce(
    (tree, name) => tree.copy(join(root, 'deploy', name), name),
    new FileTree(),
  );

/** The command's own description of itself. */
const command = () => createRequire(import.meta.url)(join(root, 'packages/cli'));

export const manualFile = ({ version, date }) => command().manPage({ version, date: date.slice(0, 10) });

/** Where bash, zsh and fish look for the completion of a command, below `share`. */
export function completionFiles(name, zshDirectory = 'vendor-completions') {
  return new FileTree()
    .add(`bash-completion/completions/${name}`, `complete -o default -C tribune ${name}\n`)
    .add(`zsh/${zshDirectory}/_${name}`, zshScript(name))
    .add(`fish/vendor_completions.d/${name}.fish`, command().fishScript(name, 'tribune'));
}

const zshScript = (name) => `#compdef ${name}
local -a found
found=(\${(f)"$(COMP_LINE="\${(j: :)words[1,CURRENT]}" tribune)"})
if (( $#found )); then
  compadd -a found
else
  _files
fi
`;
