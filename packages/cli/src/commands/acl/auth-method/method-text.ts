import { settings } from '@tribune/http-api/type';
import { printJson } from '../../../json/exact-json';
import type { AuthMethod, NamespaceRule } from '../objects';
import { fieldLines, indented, indexFields, tenancyFields, textOf, type Field } from '../output';

/** The configuration comes last, as JSON. */
export const methodText = (one: AuthMethod, showsMeta: boolean): string =>
  textOf([
    ...fieldLines(
      [
        ['Name', one.Name],
        ['Type', one.Type],
        ...tenancyFields(one),
        ['DisplayName', one.DisplayName || undefined],
        ['Description', one.Description ?? ''],
        ['MaxTokenTTL', one.MaxTokenTTL || undefined],
        ['TokenLocality', one.TokenLocality || undefined],
        ['TokenNameFormat', one.TokenNameFormat || undefined],
      ],
      15,
    ),
    ...namespaceRuleLines(one.NamespaceRules ?? []),
    ...fieldLines(showsMeta ? indexFields(one) : [], 15),
    'Config:',
  ]) + printJson(settings.print(one.Config ?? null, false), '  ');

function namespaceRuleLines(rules: readonly NamespaceRule[]): string[] {
  const fields = rules.flatMap(({ Selector = '', BindNamespace = '' }): Field[] => [
    ['Selector', Selector],
    ['BindNamespace', BindNamespace],
  ]);
  return rules.length === 0 ? [] : ['NamespaceRules:', ...indented(fieldLines(fields, 15))];
}

export const listedMethodText = (one: AuthMethod, showsMeta: boolean): string =>
  textOf([
    `${one.Name}:`,
    ...indented(
      fieldLines(
        [
          ['Type', one.Type],
          ...tenancyFields(one),
          ['DisplayName', one.DisplayName || undefined],
          ['Description', one.Description ?? ''],
          ...(showsMeta ? indexFields(one) : []),
        ],
        14,
      ),
    ),
  ]);
