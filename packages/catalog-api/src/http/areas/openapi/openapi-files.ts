import { httpApi } from '@tribune/http-api/operations';
import type { SharedBody } from '../../reply';
import { openApiDocument } from './document';
import { pageOf } from './page';
import { STYLE } from './page-style';
import { RECORDS } from './records';

export type OpenApiFiles = Readonly<Record<'json' | 'html' | 'css', SharedBody>>;

export function openApiFiles(): OpenApiFiles {
  const document = openApiDocument(httpApi, RECORDS);
  return { json: shared(JSON.stringify(document)), html: shared(pageOf(document)), css: shared(STYLE) };
}

function shared(text: string): SharedBody {
  const bytes = Buffer.from(text);
  return { bytes, byteLength: bytes.length, gzipped: undefined };
}
