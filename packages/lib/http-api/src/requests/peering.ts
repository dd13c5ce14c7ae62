import { list, map, record, text } from '../type';

const Meta = map(text);

export const tokenRequest = record('PeeringGenerateTokenRequest', {
  PeerName: text,
  Partition: text,
  Meta,
  ServerExternalAddresses: list(text),
});

export const establishRequest = record('PeeringEstablishRequest', {
  PeerName: text,
  PeeringToken: text,
  Partition: text,
  Meta,
});
