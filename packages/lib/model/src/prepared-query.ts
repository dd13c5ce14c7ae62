/**
 * Entries of this kind are prepared queries, named by their id. Their value is the definition as `GET /v1/query/<id>` shows it,
 * without the indexes.
 */
export const PREPARED_QUERY = 'prepared-query';
