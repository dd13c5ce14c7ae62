import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { eventually } from '@tribune/testkit';
import { debianRoot } from './downloads';
import { Sandbox } from './sandbox';

const ENVIRONMENT = [
  ...['PATH=/usr/bin:/usr/sbin', 'HOME=/mnt', 'LANG=C.UTF-8', 'WINEPREFIX=/mnt/prefix', 'WINEDEBUG=-all'],
  ...[
    'WINEPATH=C:/node',
    'WINEDLLOVERRIDES=mshtml=',
    'TRIBUNE_CLOUD_METADATA=off',
    'CHECKPOINT_DISABLE=1',
    'POWERSHELL_TELEMETRY_OPTOUT=1',
  ],
];
const ENTER = `env -i ${ENVIRONMENT.join(' ')} chroot root env -C /mnt/prefix/drive_c`;

/** Drive Z would lead to the files of Linux, and the first wineserver leaves a second service manager behind. */
const BOOT = `mkdir -p root upper work home/prefix/drive_c
  mount -t overlay -o "lowerdir=$1,upperdir=upper,workdir=work" none root
  mount --bind home root/mnt; mount --rbind /dev root/dev; mount -t proc none root/proc; mount --rbind /sys root/sys
  exec > boot.log 2>&1 < /dev/null
  ${ENTER} WINEDLLOVERRIDES=mscoree,mshtml= sh -c 'wineboot -i; wineserver -k; wineserver -w'
  rm home/prefix/dosdevices/z:
  ${ENTER} sh -c 'wineserver -p; wineboot'`;

export interface Program {
  /** Resolves with the exit code. */
  readonly ended: Promise<number>;
  output(): string;
  prints(text: string): Promise<unknown>;
  /** Wine turns SIGINT into Ctrl-C. */
  pressCtrlC(): Promise<number>;
}

/** A Windows machine as Wine provides it, in a sandbox that it shares with Linux programs. */
export class Wine {
  private programs = 0;

  private constructor(readonly sandbox: Sandbox) {}

  /** Debian's `trixie` has Wine 10, and `bookworm` Wine 8, on which Node crashes. */
  static async start(): Promise<Wine> {
    const root = await debianRoot(['wine', 'wine64'], 'trixie');
    const sandbox = await Sandbox.start();
    await sandbox.run(BOOT, root);
    return new Wine(sandbox);
  }

  /** Returns where Linux sees a path of drive C. */
  path(ofWindows: string): string {
    return join(this.sandbox.directory, 'home/prefix/drive_c', ofWindows.slice(2).replaceAll('\\', '/'));
  }

  write(path: string, content: string | Uint8Array): string {
    mkdirSync(dirname(this.path(path)), { recursive: true });
    writeFileSync(this.path(path), content);
    return path;
  }

  start(...argv: readonly string[]): Program {
    return this.startOnLinux(...ENTER.split(' '), 'wine', ...argv);
  }

  /** The output goes to a file, because Node under Wine cannot write to a pipe of Linux. */
  startOnLinux(...argv: readonly string[]): Program {
    const log = join(this.sandbox.directory, `program-${++this.programs}`);
    const script = '(echo $BASHPID > "$1.pid"; exec "${@:2}" >> "$1" 2>&1 < /dev/null) || echo $?';
    const ended = this.sandbox.run(script, log, ...argv).then(Number, () => -1);
    const output = (): string => (existsSync(log) ? readFileSync(log, 'utf8').replaceAll('\r\n', '\n') : '');
    const prints = (text: string): Promise<unknown> =>
      eventually(text, () => output().includes(text) || Promise.reject(new Error(output().slice(-2_000))));
    const pressCtrlC = (): Promise<number> => this.sandbox.run('kill -INT "$(< "$1.pid")"', log).then(() => ended);
    return { ended, output, prints, pressCtrlC };
  }

  /** Returns the output of a program that must succeed. */
  async run(...argv: readonly string[]): Promise<string> {
    const program = this.start(...argv);
    const code = await program.ended;
    if (code !== 0) throw new Error(`${argv.join(' ')} has ended with ${code}:\n${program.output().slice(-4_000)}`);
    return program.output();
  }

  /** Returns whether the command line of a process has this text. */
  async isRunning(text: string): Promise<boolean> {
    return (await this.sandbox.run('cat /proc/[0-9]*/cmdline || true')).replaceAll('\0', ' ').includes(text);
  }
}
