/** The setting that changes whenever a snapshot is saved, so that the history tells when, and by whom: `{"Size":1024,"AtMs":1766534400000}`. */
export const SAVED_SNAPSHOT = 'saved-snapshot';
