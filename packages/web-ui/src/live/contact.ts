/** The agent's `12.345678ms` as `12.3 ms`. A negative time means that no leader has reported one. */
export const contactText = (text: string): string =>
  text.startsWith('-') ? 'unknown' : text.replace(/^(\d+(?:\.\d)?)\d*(\D+)$/, '$1 $2');
