// A `test` that passes its tab on to the worker's next test, emptied of everything but the browser's caches. Opening a
// sim there takes half the processor time that it takes in a new browser context.
//
// Tests of downloading and of a first visit need empty caches, so they use Playwright's own `test`.

import { test as isolated, type BrowserContext, type CDPSession, type Page } from '@playwright/test';
import { SITE } from './sim';

export { expect, type Frame, type Locator, type Page } from '@playwright/test';

/** A file without scripts, from which the site's storage can be cleared. */
const INERT_FILE = '/sims/quorum-calculator/metadata.json';

class Tab {
  private hasLastingChange = false;

  private constructor(
    readonly page: Page,
    private readonly devTools: CDPSession,
    /** The options that only a new context can change. */
    readonly options: string,
  ) {
    const context = page.context();
    this.retireAfter(page, ['addInitScript', 'exposeFunction', 'route']);
    this.retireAfter(page.clock, ['install', 'pauseAt', 'setFixedTime', 'setSystemTime']);
    this.retireAfter(page.keyboard, ['down']);
    this.retireAfter(page.mouse, ['down']);
    this.retireAfter(context, ['addInitScript', 'grantPermissions', 'newCDPSession', 'route', 'setOffline']);
    context.on('page', () => (this.hasLastingChange = true));
    // Other origins, such as that of the offline pages, have their own storage.
    page.on('framenavigated', (frame) => (this.hasLastingChange ||= !frame.url().startsWith(SITE)));
  }

  static async open(context: BrowserContext, options: string): Promise<Tab> {
    const page = await context.newPage();
    return new Tab(page, await context.newCDPSession(page), options);
  }

  get isReusable(): boolean {
    return !this.hasLastingChange && !this.page.isClosed();
  }

  async empty(): Promise<void> {
    const { page } = this;
    for (const event of ['console', 'pageerror', 'request', 'response']) page.removeAllListeners(event);
    page.setDefaultTimeout(0);
    await page.goto(INERT_FILE);
    await Promise.all([
      page.evaluate(() => {
        localStorage.clear();
        sessionStorage.clear();
        window.name = '';
      }),
      page.mouse.move(-1, -1),
      this.devTools.send('Page.resetNavigationHistory'),
    ]);
  }

  close(): Promise<void> {
    return this.page.context().close();
  }

  /** Watches for calls whose effects empty() doesn't undo. */
  private retireAfter<Owner extends object>(owner: Owner, methods: (keyof Owner)[]): void {
    for (const name of methods) {
      const method = owner[name] as (...args: unknown[]) => unknown;
      Reflect.set(owner, name, (...args: unknown[]) => {
        this.hasLastingChange = true;
        return method.apply(owner, args);
      });
    }
  }
}

let spare: Tab | undefined;

export const test = isolated.extend({
  page: async (
    {
      browser,
      viewport,
      colorScheme,
      contextOptions,
      deviceScaleFactor,
      hasTouch,
      isMobile,
      javaScriptEnabled,
      locale,
    },
    use,
    info,
  ) => {
    const options = JSON.stringify([contextOptions, deviceScaleFactor, hasTouch, isMobile, javaScriptEnabled, locale]);
    let tab = spare;
    spare = undefined;
    if (tab?.options === options) {
      const { reducedMotion = 'no-preference', forcedColors = 'none', contrast = 'no-preference' } = contextOptions;
      await tab.page.emulateMedia({ media: null, colorScheme, reducedMotion, forcedColors, contrast });
      await tab.page.setViewportSize(viewport!);
    } else {
      await tab?.close();
      tab = await Tab.open(await browser.newContext(), options);
    }
    await use(tab.page);
    if (info.status !== 'passed' || !tab.isReusable) return tab.close();
    await tab.empty();
    spare = tab;
  },
  context: ({ page }, use) => use(page.context()),
});
