import type { BrowserContext } from 'playwright-core';

const MARK = 'Out of sight: ';

/** Checks each dialog whenever it opens or changes: with its own content, and on a small phone with long names in every text. */
export async function watchDialogs(context: BrowserContext, onFault: (fault: string) => void): Promise<void> {
  context.on('console', (message) => message.text().startsWith(MARK) && onFault(message.text()));
  await context.addInitScript(checkDialogs, MARK);
}

/** Runs in the page, so it uses nothing outside itself. */
function checkDialogs(mark: string): void {
  const PHONE = 'width: 288px; max-width: 288px; max-height: 536px';
  const LONG_NAME = 'w'.repeat(128);

  const report = (dialog: Element, title: string, where: string): void => {
    const frame = dialog.getBoundingClientRect();
    for (const button of dialog.querySelectorAll('button')) {
      const { left, right, bottom, width } = button.getBoundingClientRect();
      // The content may scroll up and down, but the last row of buttons must stay.
      const isBelow = button.closest('footer') !== null && bottom > frame.bottom + 1;
      if (width > 0 && (left < frame.left - 1 || right > frame.right + 1 || isBelow))
        console.warn(`${mark}"${button.ariaLabel ?? button.textContent}" in the dialog "${title}", ${where}`);
    }
  };

  const withLongNames = (dialog: Element): HTMLElement => {
    const copy = dialog.cloneNode(true) as HTMLElement;
    copy.style.cssText = PHONE;
    const texts = document.createTreeWalker(copy, NodeFilter.SHOW_TEXT);
    for (let text = texts.nextNode(); text; text = texts.nextNode())
      if (text.parentElement!.closest('h2, p, dd, li, td, code, pre') && !text.parentElement!.closest('button, kbd'))
        text.nodeValue += LONG_NAME;
    return copy;
  };

  const observer = new MutationObserver((changes) => {
    for (const dialog of document.querySelectorAll('dialog[open]')) {
      if (!changes.some(({ target }) => dialog.contains(target))) continue;
      const title = dialog.querySelector('h2')?.textContent ?? dialog.ariaLabel ?? '';
      report(dialog, title, 'as it is');
      const copy = document.body.appendChild(withLongNames(dialog));
      report(copy, title, 'on a phone with long names');
      copy.remove();
    }
    observer.takeRecords();
  });
  observer.observe(document, { subtree: true, childList: true, attributeFilter: ['open'] });
}
