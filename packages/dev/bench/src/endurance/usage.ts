import { DATA_DIR } from '@tribune/simulator/real-agents';
import type { Fleet } from './fleet';
import type { Machine } from './machine';
import { SAMPLE_MS, type Report } from './report';

/** The script prints the process ID, its KiB of anonymous memory, its descriptors, the KiB of its data, and its newest snapshots. */
const SCRIPT = `set +e; exec 2> /dev/null
pid=$(systemctl show --value --property=MainPID tribune); echo $pid
awk '/^(RssAnon|VmSwap)/ { sum += $2 } END { print sum }' /proc/$pid/status || exit 1
ls /proc/$pid/fd | wc -l
du -sk --exclude=filler ${DATA_DIR} | cut -f1
for kind in raft/snapshots saved-snapshots; do echo "$(ls -t ${DATA_DIR}/$kind | head -1)"; done`;

/** Samples what an agent uses, counts what it replaces, and reports a restart that no operation explains. */
export async function watchUsage(fleet: Fleet, machine: Machine, report: Report): Promise<never> {
  const { timeline } = fleet;
  const known = new Map<string, unknown>();
  const hasChanged = (what: string, value: unknown): boolean => {
    const before = known.get(what) ?? value;
    known.set(what, value);
    return before !== value;
  };
  await timeline.sleep(timeline.between(0, SAMPLE_MS));
  for (; ; await timeline.sleep(SAMPLE_MS)) {
    const [pid, memory, descriptors, disk, snapshot, backup] = (await machine.run(SCRIPT).catch(() => '')).split('\n');
    if (hasChanged('process', pid) && fleet.isCalmSince(timeline.nowMs - 2 * SAMPLE_MS))
      report.addFinding(`${machine.name} has stopped or restarted`);
    report.addSample('memory, MiB', machine.name, Number(memory) / 1_024);
    report.addSample('descriptors', machine.name, Number(descriptors));
    report.addSample('disk, MiB', machine.name, Number(disk) / 1_024);
    const newest = {
      'Raft snapshots': snapshot,
      'scheduled snapshots': backup,
      'new certificates': await fleet.certificateExpiry(machine),
    };
    for (const [what, value] of Object.entries(newest)) if (value && hasChanged(what, value)) report.count(what);
  }
}
