import { optionalText, optionalToggle, pairs, texts, type Flag } from '../../flags/flag';
import { recipientFlags } from './encryption-flags';

/** A flag with the place of the same setting in a configuration file. */
type Placed<T> = Flag<T> & { readonly place: string };

const setting = (place: string, help: string, placeholder?: string): Placed<string | undefined> => ({
  ...optionalText(help, placeholder),
  place,
});
const choice = (place: string, help: string): Placed<boolean | undefined> => ({ ...optionalToggle(help), place });

/** Settings that a configuration file has, too. */
export const settingFlags = {
  interval: setting(
    'snapshot.interval',
    'Time between two snapshots. With 0, one is saved and the command exits. The default value is 1h.',
    'duration',
  ),
  retain: setting(
    'snapshot.retain',
    'How many snapshots are kept. With 0, none is ever deleted. The default value is 30.',
    'int',
  ),
  service: setting(
    'snapshot.service',
    'Name of the service whose checks report whether snapshots are saved. The default value is consul-snapshot.',
  ),
  'deregister-after': setting(
    'snapshot.deregister_after',
    'How long that service stays in the catalog after this command has failed. The default value is 72h.',
    'duration',
  ),
  'lock-key': setting(
    'snapshot.lock_key',
    'Key of the lock that only one of several snapshot agents holds. The default value is consul-snapshot/lock.',
  ),
  'max-failures': setting(
    'snapshot.max_failures',
    'Number of failures in a row after which another snapshot agent may try. The default value is 3.',
    'int',
  ),
  'local-scratch-path': setting(
    'snapshot.local_scratch_path',
    'Directory that holds a snapshot until it is uploaded. The default is the system temporary directory.',
  ),
  'local-path': setting('local_storage.path', 'Directory for the snapshots. The default is the current one.'),
  'aws-s3-bucket': setting(
    'aws_storage.s3_bucket',
    'Bucket for the snapshots, which are not kept in a directory then.',
  ),
  'aws-s3-region': setting('aws_storage.s3_region', 'Region of the bucket. The default value is us-east-1.'),
  'aws-s3-endpoint': setting(
    'aws_storage.s3_endpoint',
    'URL of another S3-compatible store. This can also be specified via the AWS_S3_ENDPOINT environment variable.',
    'url',
  ),
  'aws-s3-key-prefix': setting(
    'aws_storage.s3_key_prefix',
    'Key prefix in the bucket. The default value is consul-snapshot.',
  ),
  'aws-s3-static-snapshot-name': setting(
    'aws_storage.s3_static_snapshot_name',
    'All snapshots get this name, for a bucket that keeps versions. None is deleted.',
  ),
  'aws-s3-force-path-style': choice(
    'aws_storage.s3_force_path_style',
    'The bucket is part of the path, not of the host name. Most stores outside of AWS need this.',
  ),
  'aws-s3-server-side-encryption': choice(
    'aws_storage.s3_server_side_encryption',
    'The store encrypts the snapshots with keys of its own.',
  ),
  'aws-s3-enable-kms': choice('aws_storage.s3_enable_kms', 'The store encrypts the snapshots with AWS KMS.'),
  'aws-s3-kms-key': setting('aws_storage.s3_kms_key', 'Key of AWS KMS, in the place of the default one.'),
  'aws-access-key-id': setting(
    'aws_storage.access_key_id',
    'Without it, the credentials are those of the environment, of ~/.aws/credentials, or of the role of the container or instance.',
  ),
  'aws-secret-access-key': setting('aws_storage.secret_access_key', 'Belongs to -aws-access-key-id.'),
  'aws-session-token': setting('aws_storage.session_token', 'Belongs to temporary credentials.'),
  'aws-role-arn': setting('aws_storage.role_arn', 'Role to assume with -aws-web-identity-token-file.'),
  'aws-role-session-name': setting('aws_storage.role_session_name', 'Name of the session with that role.'),
  'aws-web-identity-token-file': setting(
    'aws_storage.web_identity_token_file',
    'File with the token that proves who this is.',
  ),
  'aws-sts-endpoint': setting('aws_storage.sts_endpoint', 'URL that gives credentials for that role.', 'url'),
  'azure-blob-account-name': setting('azure_blob_storage.account_name', 'Storage account of Azure.'),
  'azure-blob-account-key': setting(
    'azure_blob_storage.account_key',
    'Key of that account. Without it, the identity of the machine is used.',
  ),
  'azure-blob-container-name': setting(
    'azure_blob_storage.container_name',
    'Container of that account for the snapshots.',
  ),
  'azure-blob-environment': setting(
    'azure_blob_storage.environment',
    'AZUREPUBLICCLOUD, which is the default, AZUREUSGOVERNMENTCLOUD or AZURECHINACLOUD.',
  ),
  'google-bucket': setting('google_storage.bucket', 'Bucket of Google Cloud Storage for the snapshots.'),
  'login-auth-method': setting('login.auth_method', 'Auth method that gives a token for these requests.'),
  'login-bearer-token': setting('login.bearer_token', 'Token of the other system for that method.'),
  'login-bearer-token-file': setting('login.bearer_token_file', 'File with that token.'),
  'log-level': setting('log.level', 'Accepted for scripts; the log has one line for each snapshot.'),
};

export const scheduleFlags = {
  ...settingFlags,
  ...recipientFlags,
  'config-dir': texts('Directory with JSON files. Can be given several times.', 'path'),
  'config-file': texts('JSON file with an object "snapshot_agent". Can be given several times.', 'path'),
  'login-meta': pairs('Metadata for the description of the new token. Can be given several times.'),
};
