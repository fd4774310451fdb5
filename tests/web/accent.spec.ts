// The author's color for the buttons and sliders.

import AxeBuilder from '@axe-core/playwright';
import { expect, test } from './shared-tab';
import { openPlain, widget } from './sim';

const FILLS = {
  '?accent=3f51b5': 'rgb(63, 81, 181)',
  '?accent=#ff0&n=3': 'rgb(255, 255, 0)',
  '?theme=dark&accent=Navy': 'rgb(0, 0, 128)',
  '?accent=%23777777': 'rgb(119, 119, 119)',
};

for (const [query, fill] of Object.entries(FILLS)) {
  test(`${query} colors the main button, whose text stays readable`, async ({ page }) => {
    await openPlain(page, query);
    await expect(widget(page, 'simulate-write').getByRole('button')).toHaveCSS('background-color', fill);
    const { violations } = await new AxeBuilder({ page }).include('.controls').withRules('color-contrast').analyze();
    expect(violations).toEqual([]);
  });
}

test('an accent that is no color gets a notice', async ({ page }) => {
  await openPlain(page, '?accent=transparent');
  await expect(page.getByText('expected a color').first()).toBeVisible();
});
