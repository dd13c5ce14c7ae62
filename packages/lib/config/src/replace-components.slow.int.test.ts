import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Each replica of `catalog-api` is a file in `containers`. The script is killed after the step that `KILLED_AFTER` names. */
const DOCKER = `#!/bin/sh
cd "$(dirname "$0")/containers"
case "$*" in
  'compose ps --all --quiet catalog-api') ls ;;
  'compose ps --quiet'*) shift 3 && printf '%s\\n' "$@" ;;
  'compose run'*) echo 'Healthy: true' ;;
  *--scale*) while [ "$(ls | wc -l)" -lt "\${6#*=}" ]; do mktemp "$IMAGE-XXXXXX"; done ;;
  inspect*) echo healthy ;;
  rm*) rm "$3" ;;
esac
case "$*" in *"$KILLED_AFTER"*) kill -KILL $PPID ;; esac
`;

let folder;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'replace-'));
  for (const name of ['replace-components.sh', 'components'])
    cpSync(join(__dirname, '../../../../deploy/compose', name), join(folder, name), { recursive: true });
  writeFileSync(join(folder, 'docker'), DOCKER, { mode: 0o755 });
  mkdirSync(join(folder, 'containers'));
  for (const name of ['old-1', 'old-2']) writeFileSync(join(folder, 'containers', name), '');
});
afterEach(() => rmSync(folder, { recursive: true }));

const run = (IMAGE, KILLED_AFTER = 'no step') =>
  spawnSync('sh', [join(folder, 'replace-components.sh')], {
    env: { PATH: `${folder}:${process.env.PATH}`, IMAGE, KILLED_AFTER },
  }).status;

test.each([[[]], [['--scale']], [['rm --volumes']], [['--scale', 'rm --volumes']]])(
  'as many replicas run as before, all of them new, after interruptions at %j',
  (steps) => {
    for (const step of steps) expect(run('interrupted', step)).toBeNull();
    expect(run('new')).toBe(0);
    expect(readdirSync(join(folder, 'containers'))).toEqual(Array(2).fill(expect.stringMatching(/^new-/)));
  },
);
