import { stoppedServer } from './recover-offline';

/** Returns the `host:port` under which the Raft configuration in a stopped server's `data_dir` lists that server. */
export async function storedAddress(path: string): Promise<string | undefined> {
  const { id, log, snapshotStore } = await stoppedServer(path);
  const configuration = log.configurations.at(-1)?.configuration ?? (await snapshotStore.open())?.meta.configuration;
  return configuration && [...configuration.voters, ...configuration.learners].find((one) => one.id === id)?.address;
}
