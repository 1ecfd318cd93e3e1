import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { launch } from './browser.js';
import { AWKWARD, AWKWARD_TOPICS, mapOf, SHOP } from './projects.js';

const browser = await launch();
after(() => browser.close());
const page = await browser.newPage({ offline: true });
await page.addScriptTag({ path: fileURLToPath(import.meta.resolve('mermaid/dist/mermaid.min.js')) });

/** Has Mermaid draw the diagrams of a project's map, and returns the text in each of their boxes. */
async function drawnLabels(project) {
  const markdown = readFileSync(mapOf(project).markdown, 'utf8');
  const charts = [...markdown.matchAll(/^```mermaid\n(.*?)^```$/gms)].map((match) => match[1]);
  const labels = [];
  for (const chart of charts) {
    await page.evaluate(async (source) => {
      document.body.innerHTML = (await window.mermaid.render('chart', source)).svg;
    }, chart);
    labels.push(...(await page.locator('.node').allTextContents()));
  }
  return unwrapped(labels);
}

/** Mermaid wraps lines as it likes. */
const unwrapped = (labels) => labels.map((label) => label.replace(/\s/g, '')).sort();

test('Mermaid draws topics, pipelines and external systems', async () => {
  assert.deepEqual(
    await drawnLabels(SHOP),
    unwrapped([
      'Billing.on\nlistener in orders\nat-least-once',
      'Pricing.on\nlistener in orders\nexactly-once*',
      'Stock.on\nlistener in warehouse\neffectively-once*',
      'deliveries',
      'invoices',
      'orders',
      'priced-orders',
      'relational database\nJdbcTemplate.update',
      'remote service\nRestTemplate.postForObject',
    ]),
  );
});

test('Mermaid shows each topic name as it is', async () => {
  const topics = (await drawnLabels(AWKWARD)).filter((label) => !label.startsWith('Relay.on'));

  assert.deepEqual(topics, unwrapped(['in', ...AWKWARD_TOPICS]));
});
