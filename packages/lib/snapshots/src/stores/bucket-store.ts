import { rm } from 'node:fs/promises';
import type { Readable } from 'node:stream';
import type * as CloudModule from '@tribune/cloud';
import type { Environment } from '@tribune/cloud/remote';
import { snapshotNames, type SnapshotStore } from './snapshot-store';

/** A bucket of Google Cloud Storage or a container of Azure Blob Storage. */
export type BucketSettings =
  | { readonly cloud: 'google'; readonly bucket: string }
  | ({ readonly cloud: 'azure' } & CloudModule.AzureContainerSettings);

export const bucketPlace = (settings: BucketSettings): string =>
  settings.cloud === 'google' ? `gs://${settings.bucket}` : `azure://${settings.account}/${settings.container}`;

/** Opens `gs://bucket/prefix` or `azure://account/container/prefix`. Undefined for any other place. */
export function bucketStoreAt(place: string, folder: string, env: Environment): BucketStore | undefined {
  const [, scheme, name = '', path = ''] = /^(gs|azure):\/\/([^/]*)\/?(.*)$/s.exec(place) ?? [];
  if (scheme === undefined) return undefined;
  if (scheme === 'gs') return new BucketStore({ cloud: 'google', bucket: name }, folder, env, path);
  const [container = '', ...prefix] = path.split('/');
  return new BucketStore({ cloud: 'azure', account: name, container }, folder, env, prefix.join('/'));
}

export class BucketStore implements SnapshotStore {
  private readonly bucket: CloudModule.Bucket;
  private readonly prefix: string;

  constructor(
    settings: BucketSettings,
    readonly folder: string,
    env: Environment,
    prefix = '',
  ) {
    const { azureContainer, googleBucket } = require('@tribune/cloud') as typeof CloudModule;
    this.bucket = settings.cloud === 'google' ? googleBucket(settings.bucket, env) : azureContainer(settings, env);
    this.prefix = prefix === '' ? '' : `${prefix.replace(/\/+$/, '')}/`;
  }

  async keep(path: string, name: string): Promise<void> {
    await this.bucket.put(this.prefix + name, path);
    await rm(path);
  }

  async names(): Promise<readonly string[]> {
    const keys = await this.bucket.list(`${this.prefix}consul-`);
    return snapshotNames(keys.map((key) => key.slice(this.prefix.length)));
  }

  read(name: string): Promise<Readable> {
    return this.bucket.get(this.prefix + name);
  }

  remove(name: string): Promise<void> {
    return this.bucket.delete(this.prefix + name);
  }
}
