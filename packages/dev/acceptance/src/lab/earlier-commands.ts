import type { Shell } from './shell';

const APPLY = `mkdir -p shop/kv/shop; printf blue > shop/kv/shop/color
  echo 'name = "shop"' > shop/tribune.hcl; earlier apply -prune shop`;

/** Runs an operator's scripts with the `command` of an earlier release. The shell must have a management token. */
export async function expectEarlierCommands(shell: Shell, command: string, version: string): Promise<void> {
  const output = await shell.run(`earlier() { ${command} "$@"; }
    cd "$(mktemp -d)"
    earlier version; earlier members; earlier operator raft list-peers; earlier catalog services
    ${APPLY}
    earlier kv put zone/color green
    earlier kv export > keys.json; earlier kv delete -recurse zone/; earlier kv import @keys.json
    earlier acl policy create -name earlier -rules 'key "a" { policy = "read" }'; earlier acl policy delete -name earlier
    earlier snapshot save backup.snap
    earlier lock earlier 'echo locked'
    earlier kv get zone/color`);
  expect(output).toContain(`Tribune v${version}`);
  expect(output).toMatch(/alive[^]*leader[^]*\nweb\n[^]*locked\ngreen\n$/);
}
