import { execFileSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ManualBlocks } from '../../manual-blocks';
import { HostCluster } from './host-cluster';

export interface Artifact {
  /** This script gives a host what the artifact requires of the system. */
  readonly prepare?: string;
  readonly install: string;
  /** This script installs another version, and restarts the agent. */
  readonly replace: string;
}

const blocks = new ManualBlocks();

/** `npm run test:hosts` names the directories with the files of `current` and of the earlier releases. */
const RELEASES = JSON.parse(process.env.TRIBUNE_HOSTS!) as Readonly<Record<string, string>>;

export const EARLIER_RELEASES: readonly string[] = Object.keys(RELEASES).filter((name) => name !== 'current');

export const WITH_NODE =
  'ln -s /mnt/node/node /usr/local/bin/; ln -s /mnt/npm/bin/npm-cli.js /usr/local/bin/npm; export npm_config_offline=true npm_config_prefix=/usr/local';
const WITH_DNF = `rpmbuild --quiet -bb /mnt/lab/base-system.spec; rpm --install rpmbuild/RPMS/noarch/*
  printf '[main]\\nassumeyes=True\\n' > /etc/dnf/dnf.conf`;

/** Between two releases, the current build has the version of the last one, which dnf would not install again. */
const REINSTALLING = `dnf() {
  if rpm --quiet --query "$(rpm --query --package "\${@: -1}")"; then shift; set -- reinstall "$@"; fi
  command dnf "$@"
}
`;

export const ADD_SERVICE: string = blocks.claim('install', 'useradd');

const withoutPackage = (install: string, replace: string = install): Artifact => ({
  install: install + ADD_SERVICE,
  replace: replace + blocks.claim('upgrade', 'tribune.service /etc'),
});

/** The scripts are those of the guides for the installation and the upgrade. */
export const ARTIFACTS = {
  'the Debian package': {
    install: blocks.claim('install', 'apt install'),
    replace: blocks.claim('upgrade', 'apt-get'),
  },
  'the RPM': {
    prepare: WITH_DNF,
    install: blocks.claim('install', 'dnf install'),
    replace: REINSTALLING + blocks.claim('upgrade', 'dnf install'),
  },
  'the executable': withoutPackage(blocks.claim('install', 'install tribune-')),
  'the archive': withoutPackage(blocks.claim('install', '/opt/tribune')),
  'the npm package': { prepare: WITH_NODE, ...withoutPackage(blocks.claim('install', 'npm install')) },
} satisfies Record<string, Artifact>;

/** Returns a script that leaves the files of only this release in root's home directory. */
export const download = (release: string): string =>
  `find . -maxdepth 1 -type l -lname '/mnt/*' -delete; ln -s /mnt/${release}/* .\n`;

export const installation = ({ prepare = '', install }: Omit<Artifact, 'replace'>, release = 'current'): string =>
  `${prepare}\n${download(release)}${install}`;

/** Boots hosts that can read all releases, Node, npm and these further directories. */
export function bootWithReleases(shared: Readonly<Record<string, string>> = {}): Promise<HostCluster> {
  const npm = realpathSync(execFileSync('sh', ['-c', 'command -v npm'], { encoding: 'utf8' }).trim());
  return HostCluster.boot({ ...RELEASES, node: dirname(process.execPath), npm: join(npm, '../..'), ...shared });
}
