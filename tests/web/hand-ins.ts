// Steps of a teacher who checks hand-ins.

import type { Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import site from '../../shell-html/texts.json';
import { button } from './sim';

/** Checks the text on the results page that is open, and unfolds every student's hand-in. */
export async function checkHandIns(page: Page, text: string): Promise<void> {
  await page
    .getByLabel(site['check.paste'])
    .evaluate((box: HTMLTextAreaElement, text) => void (box.value = text), text);
  await button(page, site['check.button']).click();
  await page.locator('#checked[aria-busy=false]').waitFor({ state: 'attached' });
  for (const name of await page.locator('.gradebook th button').all()) await name.click();
}

/** The CSV file of the assignment with that title. */
export async function downloadCsv(page: Page, title: string): Promise<string> {
  const header = page.locator('.gradebook header', { hasText: title });
  const [file] = await Promise.all([page.waitForEvent('download'), header.getByRole('button').click()]);
  return readFileSync(await file.path(), 'utf8');
}
