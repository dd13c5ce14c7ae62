import { texts } from '../../flags/flag';

export const recipientFlags = {
  recipient: texts('Encrypts the snapshot to this public key of age (age1...). Can be given several times.', 'key'),
  'recipients-file': texts('The same for a file with one key in each line. Can be given several times.', 'path'),
};

export const identityFlags = {
  identity: texts(
    'File with a private key of age, which opens an encrypted snapshot. Can be given several times.',
    'path',
  ),
};
