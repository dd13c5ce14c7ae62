/** An entry of this kind is named by a key prefix. Every server erases the history of those keys up to the entry's `modifyIndex`. */
export const HISTORY_PURGE = 'history-purge';
