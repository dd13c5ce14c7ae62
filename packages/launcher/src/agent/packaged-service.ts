// The packages run the agent as another user than Consul's, under a stricter unit. This file finds what that breaks.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { PIECES, type AgentConfig } from '@tribune/config';
import { clientSockets } from '../host/client-sockets';
import { logFilePath } from '../host/log-output';
import type { Access, UserRights } from '../host/user-rights';
import { certificatePaths } from './auto-reload';

interface UsedFile {
  readonly setting: string;
  readonly path: string;
  readonly access: Access;
}

export interface Findings {
  readonly problems: readonly string[];
  readonly warnings: readonly string[];
}

const HIDDEN = /^\/(home|root|run\/user|tmp|var\/tmp)\//;
const READ_ONLY = /^\/(usr|boot|efi|etc)\//;
const PING = /(^|[\s/;|&(`'"])(f?ping[46]?|check_(f?ping|icmp))(?=$|[\s'"])/;
const SCRIPT_BYTES_MAX = 1 << 20;

export const used = (access: Access, setting: string, ...paths: readonly string[]): UsedFile[] =>
  paths.filter((path) => path !== '').map((path) => ({ setting, access, path: resolve('/', path) }));

/** Lists the files outside of `data_dir`, which the migration gives to the new user anyway. */
function usedFiles(config: AgentConfig): readonly UsedFile[] {
  const { keys, log, audit } = config;
  const sockets = clientSockets(config, PIECES).filter(({ protocol }) => protocol === 'unix');
  return [
    ...used('write', 'log_file', logFilePath(log)),
    ...used('write', 'pid_file', keys.pid_file),
    ...used('write', 'audit', ...audit.map(({ path }) => path)),
    ...used('write', 'addresses', ...sockets.map(({ host }) => host)),
    ...used('read', 'tls', ...certificatePaths(config)),
    ...used('read', 'acl.token_files', ...Object.values(keys.acl.token_files)),
    ...used('read', 'auto_config.intro_token_file', keys.auto_config.intro_token_file),
    ...used('read', 'ui_config.dir', keys.ui_config.dir),
    ...used('run', 'args', ...scriptsOf(config).flatMap(([program]) => (program!.startsWith('/') ? program! : []))),
  ].filter(({ path }) => !path.startsWith(join(resolve('/', keys.data_dir), '/')));
}

const nearestExisting = (path: string): string => (existsSync(path) ? path : nearestExisting(dirname(path)));

/** A file that the agent writes is also created, rotated or removed, so its directory counts too. A socket is only replaced. */
function deniedPaths({ path, access }: UsedFile, rights: UserRights): readonly string[] {
  const own = existsSync(path) && !statSync(path).isSocket() ? [path] : [];
  const paths = access === 'write' ? [nearestExisting(dirname(path)), ...own] : own;
  return paths.filter((one) => !rights(access, one));
}

function unitWarnings({ setting, path, access }: UsedFile): readonly string[] {
  if (HIDDEN.test(path)) return [`${setting}: tribune.service hides ${path} from the agent`];
  return access === 'write' && READ_ONLY.test(path) ? [`${setting}: tribune.service makes ${path} read-only`] : [];
}

export const fileFindings = (config: AgentConfig, user: string, rights: UserRights | undefined): Findings =>
  findingsOf(usedFiles(config), user, rights);

/** Names the files that this user cannot use. Where its rights are unknown, all files are named, as warnings. */
export function findingsOf(files: readonly UsedFile[], user: string, rights: UserRights | undefined): Findings {
  const warnings = files.flatMap(unitWarnings);
  if (!rights) {
    const unchecked = ({ setting, access, path }: UsedFile): string =>
      `${setting}: the user ${user} must be able to ${access} ${path}; to check that, create the user and run this command as root`;
    return { problems: [], warnings: [...warnings, ...files.map(unchecked)] };
  }
  const problems = files.flatMap((file) =>
    deniedPaths(file, rights).map((path) => `${file.setting}: the user ${user} cannot ${file.access} ${path}`),
  );
  return { problems: [...new Set(problems)], warnings };
}

function scriptsOf({ services, checks, watches }: AgentConfig): readonly (readonly string[])[] {
  return [
    ...[...checks, ...services.flatMap((service) => service.checks)].map(({ args }) => args),
    ...watches.map(({ handler }) => (handler.kind === 'script' ? [handler.command, ...handler.args] : [])),
  ].filter((argv) => argv.length > 0);
}

/** Returns the text of a script without its comment lines, and nothing for any other word of a command. */
function sourceOf(word: string): string {
  try {
    const status = statSync(word);
    const text = status.isFile() && status.size <= SCRIPT_BYTES_MAX ? readFileSync(word, 'utf8') : '';
    return text.includes('\0') ? '' : text.replace(/^[ \t]*#.*/gm, '');
  } catch {
    return '';
  }
}

const usesPing = (script: string): boolean =>
  [script, ...script.split(' ').map(sourceOf)].some((text) => PING.test(text));

/** Names the scripts that inherit the restrictions of `tribune.service`, which Consul's unit lacks. */
export function restrictedScripts(config: AgentConfig): readonly string[] {
  const scripts = [...new Set(scriptsOf(config).map((argv) => argv.join(' ')))];
  const unknown = config.scriptChecks === 'on' ? ['any script check that is registered through the API'] : [];
  const pinging = (script: string): string =>
    `this script runs ping, which fails under tribune.service unless you set NoNewPrivileges=no, or net.ipv4.ping_group_range includes the agent's group: ${script}`;
  const restricted = (script: string): string =>
    `under tribune.service, this cannot use sudo, ping, other privileged programs, /home or the machine's /tmp, or write to /etc or /usr: ${script}`;
  return [...scripts.filter(usesPing).map(pinging), ...[...scripts, ...unknown].map(restricted)];
}
