import type { ServerReport } from './server-reports';

/** One server of `/v1/operator/raft/servers`. Members that the server did not tell are missing. */
export function serverReportJson({ server, stats }: ServerReport): Record<string, unknown> {
  const { raft = {}, disk = {}, latency = {}, memory = {} } = stats ?? {};
  return {
    ID: server.id,
    Node: server.node,
    Address: server.address,
    Leader: server.leader,
    Voter: server.voter,
    Answered: stats !== undefined,
    ...(memory.full === 'true' && { MemoryFull: true }),
    ...numbers({
      Term: raft.term,
      LastIndex: raft.last_log_index,
      AppliedIndex: raft.applied_index,
      SnapshotIndex: raft.last_snapshot_index,
      DiskFreeBytes: disk.free_bytes,
      DiskRequiredBytes: disk.required_bytes,
      CommitP99Ms: latency.commit_p99_ms,
      PersistP99Ms: latency.persist_p99_ms,
    }),
  };
}

/** Without those that are not known. */
const numbers = (texts: Readonly<Record<string, string | undefined>>): Record<string, number> =>
  Object.fromEntries(
    Object.entries(texts).flatMap(([name, text]) => (text === undefined ? [] : [[name, Number(text)]])),
  );
