import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { launch, visit } from './browser.js';
import { AWKWARD, AWKWARD_TOPICS, ENTERPRISE, LOOKALIKES, mapOf, reportOf, SHOP } from './projects.js';

const shop = mapOf(SHOP).html;
const enterprise = mapOf(ENTERPRISE).html;
const lookalikes = reportOf(LOOKALIKES);
const browser = await launch();
after(() => browser.close());

const box = (page, label) => page.getByRole('button', { name: label });
const openMap = (page) => page.getByRole('button', { name: 'Map', exact: true }).click();
const focused = (page) => page.evaluate(() => document.activeElement.getAttribute('aria-label'));
const shownPipelines = (page) => page.locator('.pipeline:visible:not(.faded) .title').allTextContents();

test('verdicts are told by label', () =>
  visit(browser, shop, async (page) => {
    assert.deepEqual(await shownPipelines(page), ['Billing.on', 'Pricing.on', 'Stock.on']);
    assert.deepEqual(await page.locator('.pipeline .label').allTextContents(), [
      'at-least-once',
      'exactly-once*',
      'effectively-once*',
    ]);
    assert.equal(await page.locator('.diagram .zone').count(), 1);
  }));

test('a click shows evidence, and findings with their code', () =>
  visit(browser, shop, async (page) => {
    await box(page, /^pipeline Billing/).click();

    const details = page.getByLabel('Details', { exact: true });
    assert.match(
      await details.innerText(),
      /What limits the guarantee.*Billing\.java:\d+.*Weakest link: Billing\.on/is,
    );
    assert.match(await details.locator('.finding').first().innerText(), /external-effect-in-transaction/);
    assert.match(await details.locator('mark').first().innerText(), /postForObject\("https:\/\/pay/);

    await box(page, 'topic priced-orders').click();
    await details.getByRole('button', { name: 'Pricing.on' }).click();
    assert.match(await details.innerText(), /^.*Pricing\.on.*exactly-once.*What the code shows/is);
  }));

test('filters narrow the map and the table', () =>
  visit(browser, shop, async (page) => {
    const exactlyOnce = page.getByRole('button', { name: 'exactly-once*: 1' });
    await exactlyOnce.click();
    assert.deepEqual(await shownPipelines(page), ['Pricing.on']);
    assert.equal(await page.locator('.diagram:visible').count(), 1);
    await exactlyOnce.click();

    await page.getByLabel('With findings').check();
    assert.deepEqual(await shownPipelines(page), ['Billing.on', 'Pricing.on']);
    await page.getByLabel('With findings').uncheck();

    await page.getByLabel('Module').selectOption('orders');
    await page.getByRole('searchbox').fill('INVOICES');
    await page.getByRole('button', { name: 'Table' }).click();
    assert.deepEqual(await page.locator('tbody:visible .link').allTextContents(), ['Billing.on']);
    assert.equal(await page.getByRole('status').innerText(), '1 of 3 pipelines');

    await page.getByRole('searchbox').fill('deliveries');
    assert.ok(await page.getByText('No pipeline matches').isVisible());
  }));

test('the keyboard follows the records, and opens and closes the details', () =>
  visit(browser, shop, async (page) => {
    await page.getByLabel('Zoom in').focus();
    await page.keyboard.press('Tab');
    assert.equal(await focused(page), 'topic orders');

    const [orders, pricing] = [await box(page, 'topic orders'), await box(page, /^pipeline Pricing/)];
    const isBelow = (await pricing.boundingBox()).y > (await orders.boundingBox()).y + 20;
    await page.keyboard.press(isBelow ? 'ArrowDown' : 'ArrowRight');
    await page.keyboard.press('Enter');
    assert.equal(await focused(page), 'Details');
    assert.equal(await page.locator('aside h2').innerText(), 'Pricing.on');

    await page.keyboard.press('Escape');
    assert.match(await focused(page), /^pipeline Pricing/);
    await page.keyboard.press('Tab');
    assert.equal(await focused(page), 'topic deliveries');

    const width = async () => (await page.locator('.diagram').first().boundingBox()).width;
    const fitted = await width();
    await page.keyboard.press('+');
    assert.ok((await width()) > fitted);

    await page.keyboard.press('/');
    await page.keyboard.type('stock');
    assert.deepEqual(await shownPipelines(page), ['Stock.on']);
  }));

test('the theme follows the system, and can be switched', () =>
  visit(
    browser,
    shop,
    async (page) => {
      const scheme = () => page.evaluate(() => getComputedStyle(document.documentElement).colorScheme);
      assert.equal(await scheme(), 'dark');
      await page.getByRole('button', { name: 'Light theme' }).click();
      assert.equal(await scheme(), 'light');
    },
    { colorScheme: 'dark' },
  ));

test('with 80 pipelines no boxes overlap, and only external systems are past the boundary', () =>
  visit(browser, enterprise, async (page) => {
    assert.equal(await page.locator('.pipeline').count(), 80);
    assert.ok((await page.locator('.effect').count()) > 10);
    const faults = await page.evaluate(() => {
      const overlap = (one, other) => {
        const [a, b] = [one.getBoundingClientRect(), other.getBoundingClientRect()];
        return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
      };
      const shapes = [...document.querySelectorAll('.node .box, .edge .label rect')];
      return shapes
        .filter(
          (shape) =>
            shapes.some((other) => other !== shape && overlap(shape, other)) ||
            overlap(shape, shape.closest('svg').querySelector('.kafka')) === shape.matches('.effect .box'),
        )
        .map((shape) => shape.parentElement.textContent);
    });
    assert.deepEqual(faults, []);
  }));

test('topic names stay text, inside their boxes', () =>
  visit(browser, mapOf(AWKWARD).html, async (page) => {
    const names = await page.locator('.topic > title').allTextContents();
    assert.deepEqual(names.sort(), ['in', ...AWKWARD_TOPICS].sort());
    const overflowing = await page
      .locator('.node')
      .evaluateAll((nodes) =>
        nodes.filter(
          (node) => node.querySelector('.title').getBBox().width > node.querySelector('.box').getBBox().width,
        ),
      );
    assert.deepEqual(overflowing, []);

    await box(page, /^topic <\/script>/).click();
    assert.equal(await page.locator('aside h2').innerText(), AWKWARD_TOPICS[0]);
    assert.equal(await page.locator('img').count(), 0);
  }));

test('the page of a check opens on the findings, and its map is ready', () =>
  visit(browser, lookalikes, async (page) => {
    assert.match(await page.locator('#views [aria-pressed=true]').innerText(), /^Findings/);
    assert.ok(await page.locator('main .finding').first().isVisible());
    assert.ok(await page.locator('aside').isHidden());

    await openMap(page);
    assert.match(
      await box(page, /^topic refunds/)
        .locator('.title')
        .textContent(),
      /^refunds.*…/,
    );
  }));

test('a link to the map opens the map', () =>
  visit(browser, lookalikes, async (page) => {
    await page.goto(`${page.url()}#map`);
    await page.reload();
    assert.ok(await page.locator('#map').isVisible());
  }));

test('no verdict reads as the writer of a topic', () =>
  visit(browser, lookalikes, async (page) => {
    await openMap(page);
    await box(page, 'topic booked').click();
    assert.match(
      await page.locator('aside').innerText(),
      /Written by\s+Ledger\.on \(Ledger\.java:\d+\)\s+no guarantee/i,
    );
    const badges = await page.locator('.badge, .label').allTextContents();
    assert.ok(badges.includes('guarantee unknown'));
    assert.deepEqual(
      badges.filter((text) => /^(none|unknown)/.test(text)),
      [],
    );
  }));

test('overloads, and writes to different tables, have different boxes and links', () =>
  visit(browser, lookalikes, async (page) => {
    const texts = (kind) => page.locator(`.${kind} > text:not(:empty)`).allTextContents();
    assert.deepEqual(await texts('pipeline'), [
      ...['Ledger.on', 'listener in ledger', 'Ledger.java:12'],
      ...['Ledger.on', 'listener in ledger', 'Ledger.java:18'],
    ]);
    assert.deepEqual(await texts('effect'), [
      ...['JdbcTemplate.update', 'relational database', 'Ledger.java:14'],
      ...['JdbcTemplate.update', 'relational database', 'Ledger.java:20'],
    ]);
    assert.deepEqual(await page.locator('tbody .link').allTextContents(), [
      'Ledger.on (Ledger.java:12)',
      'Ledger.on (Ledger.java:18)',
    ]);
  }));

test('a topic of unknown name is not said to have no reader', () =>
  visit(browser, lookalikes, async (page) => {
    await openMap(page);
    await box(page, /name not resolved/).click();
    assert.match(await page.locator('aside').innerText(), /cannot tell who reads it/);
  }));

test('a project without pipelines says so, and what was not checked', () =>
  visit(
    browser,
    mapOf({ 'src/main/kotlin/Relay.kt': 'import org.apache.kafka.clients.producer.KafkaProducer' }).html,
    async (page) => {
      assert.ok(await page.getByText('No Kafka pipelines were found.').isVisible());
      await page.getByRole('button', { name: 'Not checked (1)' }).click();
      assert.match(
        await page.getByRole('main').innerText(),
        /Code in another language \(1\).*unsupported-language.*Relay\.kt/s,
      );
    },
  ));
