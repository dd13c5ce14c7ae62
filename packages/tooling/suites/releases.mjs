/**
 * The builds whose data, agents and commands this version must work with, oldest first. Add each release, and each commit that
 * introduces a stored format. They are named by commit, because a clone may have no tags.
 *
 * @type {readonly { commit: string, version?: string, isUnreleased?: true }[]}
 */
export const RELEASES = [
  { commit: '486b0c02ea10d188ad0f01a9d767695aad2ebcb8' },
  { commit: '23d30dcaad8c25978f1150d947c282f2ed0a678b' },
  { commit: 'e53981506de9fa5f2975f617f51e76c08789faed' },
  // From here on, client agents' files and snapshots' metadata also suit Consul, and followers of Consul keep its log.
  { commit: '1780752c1e54cbc6907db7414f4783213e6e5a54' },
  // From here on, names can have tenants, and sessions, ACL objects and entries the members for them.
  { commit: '363621b7a3ed4867151d072892d36696e84c67cd' },
  // This is the last release of level 5. Later ones store the level in a form at which older servers stop.
  { commit: 'aaa7f7a89d39b982876314d2a020f30df672be96', version: '0.2.0' },
  // From here on, the cluster level is 6, partitions have IDs, and agents keep the registrations of tenants in a separate directory.
  { commit: 'c178e1872af4ada1371620d3eb008de0b98ef893' },
  // From here on, level 6 also has batches and the index of reaped tombstones, and client agents store answers and certificates.
  { commit: 'c39b361d5ec483f168df6255c039ede19ea80c00' },
  // From here on, the log and the journal store large values compressed.
  { commit: '10b55a86730e430c701cb53d1b4c2ca5acc4e1d1' },
  { commit: '3016b85e2de0ab9417b1917792b95876e142cad3', version: '0.3.0' },
  // From here on, servers and client agents keep the ID of their cluster in a file, and the record of a directory has an ID.
  { commit: 'a0ce14f91c174cee335173936dc7c80303302406' },
  // From here on, the cluster level is 7: removals can heal, and log entries can have 26 MiB. Quotas have a version.
  { commit: '6ab445840245814ecd3cea559faef0bafc941e02' },
  { commit: '959d7973167b8ebe59a089ed7ae6f187f9a3babc', version: '0.4.0' },
  // This is 0.4.0 with one more fix.
  { commit: 'eab2cbb261d06128885237c3ae3e4f9981de39b8' },
  // From here on, the cluster level is 8, the records of directories have seals, and a node's owner keeps its components' files.
  { commit: '77df73f7e0abf409f9cbc7d1580d259879ca1a8e', isUnreleased: true },
  // From here on, an agent keeps the IDs of its former clusters in a file.
  { commit: 'dba2cfd748690a93e9e8402a565665742d01b577', isUnreleased: true },
  // From here on, a datacenter stores the identities of its sources, and the age of its ACL copies.
  { commit: 'd540fdd47f80d7b97fe87a679926617bb8fc1d27', isUnreleased: true },
  { commit: '52aa9fa04e2d5e023fa576d72434eb5bb0660426', version: '0.5.0' },
  // This is 0.5.0 with a corrected manual.
  { commit: '8e7876b6929cd3be221eff4fabad38124d677f87' },
  { commit: 'adc5a3f5064ebdec9527df2bd0738bff9293debc', version: '0.5.1' },
  { commit: '7a2b1109b121287f859e955d150f709373553ec7', version: '0.6.0' },
  // From here on, a server keeps its commit index in the head of its log.
  { commit: '6f5f551436c2b35d32458df8e143d86281bf93e7', isUnreleased: true },
];

/**
 * The commits of the numbered releases, by version. The packages and the chart are upgraded from these, and rolled back to them.
 *
 * @type {Readonly<Record<string, string>>}
 */
export const VERSIONS = Object.fromEntries(
  RELEASES.flatMap(({ commit, version }) => (version ? [[version, commit]] : [])),
);
