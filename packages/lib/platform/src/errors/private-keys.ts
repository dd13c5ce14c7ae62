const AGE_KEY = /AGE-SECRET-KEY-[A-Z0-9-]{20,}/gi;
/** A message can quote the line breaks of the key, or cut it off before its last line. */
const PEM_KEY = /-*BEGIN [A-Z0-9 ]*PRIVATE KEY-+(?:\s|\\[rn])*[\w+/-]{8}[^]*?(?:END [A-Z0-9 ]*PRIVATE KEY-+|$)/g;

/** Removes private keys from a message. People pass a key where the name of its file belongs, and errors end up in logs. */
export const withoutPrivateKeys = (message: string): string =>
  message.replace(AGE_KEY, '<private key>').replace(PEM_KEY, '<private key>');
