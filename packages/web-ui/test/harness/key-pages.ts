import type { Page } from 'playwright-core';

export const editorOf = (page: Page) => page.locator('.cm-content');

/** Replaces what the editor has. */
export async function typeValue(page: Page, text: string): Promise<void> {
  await editorOf(page).click();
  await page.keyboard.press('Control+a');
  await page.keyboard.type(text);
}

/** Gives the import page a file with these values. */
export function chooseFile(page: Page, values: Readonly<Record<string, string>>): Promise<void> {
  const entries = Object.entries(values).map(([key, value]) => ({ key, flags: 0, value: btoa(value) }));
  const file = { name: 'keys.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(entries)) };
  return page.locator('input[type=file]').setInputFiles(file);
}
