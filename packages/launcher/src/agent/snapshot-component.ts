import type { AgentConfig } from '@tribune/config';
import { SnapshotProcess, type SnapshotProcessParts } from '@tribune/snapshots/beside-server/snapshot-process';
import type { Component } from '../components/component';
import { ProcessComponent } from '../components/process-component';
import { SecretHolder } from '../components/secret-holder';

export const snapshotComponent = (config: AgentConfig, parts: Omit<SnapshotProcessParts, 'processOf'>): Component =>
  new SnapshotProcess(config, {
    ...parts,
    processOf: (program, cleanUp) =>
      new SecretHolder(new ProcessComponent({ ...program, args: () => [] }, parts.clock), parts.secret, parts, cleanUp),
  });
