// What is left on the heaps of a tab and of the thread that all tabs share, after their garbage was collected.
const MB = 1e6;

export async function heapMb(page) {
  const own = await page.context().newCDPSession(page);
  const tab = await usedBytes((method) => own.send(method));
  await own.detach();
  const shared = await ofSharedThread(page.context().browser());
  return { tab: tab / MB, shared: shared / MB };
}

async function usedBytes(send) {
  await send('HeapProfiler.enable');
  await send('HeapProfiler.collectGarbage');
  return (await send('Runtime.getHeapUsage')).usedSize;
}

/** Playwright has no sessions with shared workers: their messages go through the one with the browser. */
async function ofSharedThread(browser) {
  const session = await browser.newBrowserCDPSession();
  const { targetInfos } = await session.send('Target.getTargets', { filter: [{ type: 'shared_worker' }] });
  const { targetId } = targetInfos[0];
  const { sessionId } = await session.send('Target.attachToTarget', { targetId, flatten: false });
  const answers = new Map();
  session.on('Target.receivedMessageFromTarget', ({ message }) => {
    const { id, result } = JSON.parse(message);
    answers.get(id)?.(result);
  });
  let id = 0;
  const send = (method) =>
    new Promise((resolve) => {
      answers.set(++id, resolve);
      void session.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id, method }) });
    });
  const bytes = await usedBytes(send);
  await session.detach();
  return bytes;
}
